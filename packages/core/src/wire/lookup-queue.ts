import dns from 'node:dns';
import { after } from '../clock.ts';

/*
 * `dns.lookup()` cannot be cancelled, and libuv runs only two at a time. If both are ours during a DNS outage, the
 * application's lookups wait until they time out, even for `localhost`. So we run one at a time.
 *
 * One name that times out must not delay the others, however. A lookup may therefore overtake if the name has not
 * failed before, and the DNS server replies to a direct query for it, which needs no thread.
 */

/** A lookup that waits for its turn. */
export interface QueuedLookup {
  readonly host: string;
  /** Starts the lookup, which must call `done` once. If nobody waits for it any more, it calls `done` at once. */
  start(done: (hasFailed?: boolean) => void): void;
}

const queryAfterMs = 100;
const queryTimeoutMs = 5000;
const replyCodes: ReadonlySet<unknown> = new Set(['ENOTFOUND', 'ENODATA']);

/** With the function that cancels the direct query. */
const waiting = new Map<QueuedLookup, () => void>();
const failedHosts = new Set<string>();
let running = 0;

export function enqueueLookup(lookup: QueuedLookup): void {
  if (running === 0) return run(lookup);
  const mayOvertake = !failedHosts.has(lookup.host);
  waiting.set(
    lookup,
    mayOvertake ? whenDnsReplies(lookup.host, () => waiting.has(lookup) && run(lookup)) : () => {},
  );
}

function run(lookup: QueuedLookup): void {
  waiting.get(lookup)?.();
  waiting.delete(lookup);
  running += 1;
  lookup.start((hasFailed) => {
    running -= 1;
    if (hasFailed === true) failedHosts.add(lookup.host);
    if (hasFailed === false) failedHosts.delete(lookup.host);
    const all = [...waiting.keys()];
    const next = all.find(({ host }) => !failedHosts.has(host)) ?? all[0];
    if (next && running === 0) run(next);
  });
}

/** Returns a function that cancels the query. */
function whenDnsReplies(host: string, onReply: () => void): () => void {
  let resolver: dns.Resolver | undefined;
  const cancelTimer = after(queryAfterMs, () => {
    try {
      resolver = new dns.Resolver({ timeout: queryTimeoutMs, tries: 1 });
      resolver.resolve4(host, (error) => {
        resolver = undefined;
        if (!error || replyCodes.has(error.code)) onReply();
      });
    } catch {
      // The lookup waits for its turn.
    }
  });
  return () => {
    cancelTimer();
    resolver?.cancel();
  };
}
