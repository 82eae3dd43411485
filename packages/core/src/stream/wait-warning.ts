import { after, every } from '../clock.ts';
import { diagnose } from '../resolver/diagnose.ts';
import type { Resolver } from '../resolver/types.ts';

/** A wait that nothing else reports is reported after this time. */
const reportAfterMs = 3000;
const checkIntervalMs = 500;

const warnedAbout = new WeakSet<Resolver>();

/** Prints why there is no master, once per resolver and outage. */
export function warnOfWait(resolver: Resolver, advice = ''): void {
  const reason = warnedAbout.has(resolver) ? undefined : diagnose(resolver)?.message;
  if (reason === undefined) return;
  warnedAbout.add(resolver);
  process.emitWarning(`A failover stream is still waiting for "${resolver.name}". ${reason}${advice}`, {
    type: 'SwitchmasterWarning',
    code: 'SWITCHMASTER_WAITING',
  });
}

/** For a stream without a timeout. Returns a function that cancels the warning. */
export function warnIfNotConnected(resolver: Resolver): () => void {
  return after(reportAfterMs, () => warnOfWait(resolver, ' Set `masterTimeoutMs` to limit the wait.'));
}

/**
 * Calls `report` repeatedly while a stream keeps waiting and the master stays unusable, unless a hold is the only reason.
 * Returns a function that ends this.
 */
export function watchMaster(
  resolver: Resolver,
  isWaiting: () => boolean,
  report: (reason: Error) => void,
): () => void {
  let stopChecking: (() => void) | undefined;
  let waitedMs = 0;
  const check = (): void => {
    waitedMs = isWaiting() ? waitedMs + checkIntervalMs : 0;
    const reason = waitedMs > 0 && waitedMs % reportAfterMs === 0 && diagnose(resolver);
    if (reason && (reason.code !== 'TIMED_OUT' || resolver.topology.phase !== 'holding')) report(reason);
  };
  const unsubscribe = resolver.on('topology', ({ phase, verified }) => {
    if (phase === 'holding' || (!verified && phase !== 'closed'))
      stopChecking ??= every(checkIntervalMs, check);
    else {
      stopChecking?.();
      stopChecking = undefined;
      waitedMs = 0;
      warnedAbout.delete(resolver);
    }
  });
  return () => (unsubscribe(), stopChecking?.());
}
