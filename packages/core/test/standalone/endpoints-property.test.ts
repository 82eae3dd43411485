import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { until } from '@switchmaster/testing';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { sleep } from '../../src/clock.ts';
import { createResolver, type Resolver } from '../../src/index.ts';
import { NodePoller } from '../../src/standalone/node-poller.ts';
import { changes, slowLookupMs, World, type Change, type Server, type Setup } from './endpoint-world.ts';
import { assertNoLeaks, fastIntervals } from '../support/index.ts';

/* Without Sentinel, a new connection reaches the server that a plain client reaches, whenever that server can serve it. */

assertNoLeaks();
beforeEach(requireLoopbacks);

/** A change, the choice among the nodes, and whether the connection that follows it stays open. */
type Step = readonly [Change, number, boolean];

/** The histories run concurrently, so each one is slow on a busy machine. */
const timeoutMs = 90_000;

/** The number of finished polls, by the port of the endpoint. */
const polls = new Map<number | undefined, number>();

beforeEach(() => {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with `this`.
  const { poll } = NodePoller.prototype;
  vi.spyOn(NodePoller.prototype, 'poll').mockImplementation(async function (this: NodePoller, ...args) {
    const reports = await poll.apply(this, args);
    for (const port of new Set(reports.map(({ node }) => node.port)))
      polls.set(port, (polls.get(port) ?? 0) + 1);
    return reports;
  });
});
afterEach(() => void vi.restoreAllMocks());

/** Where the endpoint has led a plain client, from which follows what a fallback may use. */
class Oracle {
  #last: Server | undefined;
  /** The master that the endpoint has last led to. */
  #direct: Server | undefined;
  /** The master of the replica that the endpoint has last led to, and those that a demoted master has named since then. */
  #named = new Set<Server>();

  record(reached: Server | undefined): void {
    if (reached) {
      this.#last = reached;
      this.#named = new Set(reached.master && [reached.master]);
      if (!reached.master) this.#direct = reached;
    }
    for (const one of [this.#direct, ...this.#named]) if (one?.master) this.#named.add(one.master);
  }

  fallbacks(reached: Server | undefined, dns: World['dns']): (Server | undefined)[] {
    if (reached) return [this.#direct, ...this.#named];
    const recalled = dns === 'EAI_AGAIN' ? [this.#last, this.#last?.master, this.#direct] : [];
    return [...recalled, ...this.#named];
  }
}

async function afterPolls({ endpoint: { port } }: World, signal?: AbortSignal): Promise<void> {
  const count = (polls.get(port) ?? 0) + 3;
  await until(() => signal?.aborted || (polls.get(port) ?? 0) >= count, { timeoutMs, intervalMs: 20 });
}

/** One history's resolver, and what it is compared with. */
interface Subject {
  readonly world: World;
  readonly resolver: Resolver;
  readonly role: Setup['role'];
  readonly oracle: Oracle;
}

/** Reconnects if a move closes the connection before its first reply, as a client does. */
async function reach(subject: Subject, signal: AbortSignal, staysOpen: boolean): Promise<Server | undefined> {
  const { world, resolver, role } = subject;
  const socket = await resolver.connect({ role, signal }).catch(() => undefined);
  if (socket === undefined) return undefined;
  const reached = await world.identify(socket);
  if (!staysOpen) socket.destroy();
  return reached ?? (await reach(subject, signal, staysOpen));
}

/** Both clients connect at the same moment. Returns what went wrong. */
async function check(subject: Subject, staysOpen: boolean): Promise<string | undefined> {
  const { world, role, oracle } = subject;
  const giveUp = new AbortController();
  const reaching = reach(subject, giveUp.signal, staysOpen);
  const plain = await world.reachPlainly();
  oracle.record(plain);
  const canServe = plain !== undefined && (!plain.master || (role === 'replica' && plain.master.isUp));
  const limit = canServe ? sleep(timeoutMs, giveUp.signal) : afterPolls(world, giveUp.signal);
  await Promise.race([reaching, limit]).finally(() => giveUp.abort());
  const reached = await reaching;
  const isFallback = !canServe && (!reached || oracle.fallbacks(plain, world.dns).includes(reached));
  if (reached === plain || isFallback) return undefined;
  return `reached ${reached?.runId ?? 'nothing'}, a plain client ${plain?.runId ?? 'nothing'}`;
}

async function run(setup: Setup, steps: readonly Step[]): Promise<string[]> {
  await using world = await World.start(setup);
  await using resolver = createResolver({
    ...fastIntervals,
    nodes: [world.endpoint],
    node: { lookup: world.lookup },
    connectTimeoutMs: slowLookupMs * 0.4,
    refreshIntervalMs: 40,
    roleIntervalMs: 60,
    backoff: { initialMs: 40, maxMs: 40 },
  });
  resolver.on('error', () => {});
  const subject = { world, resolver, role: setup.role, oracle: new Oracle() };
  const history: string[] = [];
  for (const [change, choice, staysOpen] of [['start', 0, false] as const, ...steps]) {
    // A lookup that is still running would lead a plain client to the stranger too.
    if (change === 'reuse the address')
      await world.apply('remove the name', choice).then(() => afterPolls(world));
    await world.apply(change, choice);
    history.push(`${change} (${world.target.runId}${staysOpen ? ', kept' : ''})`);
    // A writer must not depend on a poll to reach the master.
    const isEarly = history.length > 1 && setup.role === 'master' && world.leadsToMaster;
    const early = isEarly ? await check(subject, false) : undefined;
    await afterPolls(world);
    const problem = early ?? (await check(subject, staysOpen));
    if (problem) return [`${history.join(', ')}: ${problem}`];
  }
  return [];
}

it.each<Setup>([
  { endpoint: 'name', role: 'master' },
  { endpoint: 'name', role: 'replica' },
  { endpoint: 'balancer', role: 'master' },
  { endpoint: 'balancer', role: 'replica' },
])(
  'a new connection to a $role behind a $endpoint goes where a plain one does',
  async (setup) => {
    const possible = changes.filter((one) => setup.endpoint === 'name' || !/lookup|name|reuse/.test(one));
    const step = fc.tuple(fc.constantFrom(...possible), fc.nat(11), fc.boolean());
    const histories = await fc.sample(fc.noBias(fc.array(step, { minLength: 6, maxLength: 6 })), {
      seed: Number(process.env['MODEL_SEED'] ?? 1),
      numRuns: 10,
    });
    expect((await Promise.all(histories.map((steps) => run(setup, steps)))).flat()).toEqual([]);
  },
  3 * timeoutMs,
);
