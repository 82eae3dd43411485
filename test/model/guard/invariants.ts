import type { Deployment } from '../servers/deployment.ts';
import type { GuardAgent } from './agent.ts';
import type { Failover } from '../servers/failover.ts';

/** The maximum age of a reply that the guard acts on. */
const lateMs = 700;

/** Checks the guard's three invariants. */
export class GuardInvariantChecker {
  violation: string | undefined;
  readonly #world: Deployment;
  readonly #promotions: (readonly [Failover, at: number])[] = [];

  constructor(world: Deployment) {
    this.#world = world;
  }

  /** The master must have been down for nearly `graceMs`, or unresponsive for nearly `silentMs`. */
  failoverRequested({ name, master, settings: { graceMs, silentMs } }: GuardAgent): void {
    const { nodes, clock, network } = this.#world;
    const { now } = clock;
    const { state, silentSince } = this.#world.node(master);
    if (silentMs !== undefined) {
      // Sentinels measure from the last `PONG`, which may be a second before the master stopped.
      if (!network.isOpen(name, master) || (state !== 'up' && now - silentSince >= silentMs - 1200)) return;
    }
    const wasDown = nodes
      .flatMap(({ downtimes }) => downtimes.filter(({ to }) => to >= now - lateMs))
      .some(({ from, to }) => Math.min(to, now) - from >= graceMs - 50);
    if (!wasDown) this.#fail('no failover of a live master');
  }

  /** A failover started by the guard promotes the replica with the most data among those that its leader reaches. */
  chosen({ leader, master, candidate, isForced }: Failover): void {
    if (!isForced || this.#world.node(master).state !== 'down') return;
    const { priority, offset } = this.#world.node(candidate);
    const better = this.#world.nodes
      .filter((node) => node.state === 'up' && !node.isMaster && leader.reaches(node))
      .find((node) => node.priority === priority && node.offset > offset);
    if (better) this.#fail(`the most data: ${candidate} has ${offset}, and ${better.name} ${better.offset}`);
  }

  /** One crash leads to one promotion. */
  promoted(second: Failover): void {
    const { clock, timings } = this.#world;
    const isCompeting = ({ master, candidate }: Failover): boolean =>
      master === second.master &&
      candidate !== second.candidate &&
      this.#world.node(candidate).state !== 'down';
    const [first, at = 0] = this.#promotions.find(([one]) => isCompeting(one)) ?? [];
    this.#promotions.push([second, clock.now]);
    // After two failover-timeouts, the sentinels themselves give up on a silent leader.
    if (!first || clock.now - at >= 2 * timings.failoverTimeoutMs - 2000) return;
    const both = [first, second].map(({ candidate, leader }) => `${candidate} by ${leader.name}`);
    if (first.isForced || second.isForced) this.#fail(`one new master: ${both.join(', and ')}`);
  }

  #fail(what: string): void {
    this.violation ??= what;
    this.#world.trace?.log('!', what);
  }
}
