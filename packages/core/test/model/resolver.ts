import { addressKey, sameAddress, type NodeAddress } from '../../src/address.ts';
import { nextDeadline, step } from '../../src/topology/decisions.ts';
import { safeUntil } from '../../src/topology/holds/safe-until.ts';
import { admit, identityOf, noMembers } from '../../src/topology/identity/membership.ts';
import { isForeignNode } from '../../src/topology/identity/node-identity.ts';
import { isMaster } from '../../src/topology/state/selectors.ts';
import type { Report } from '../../src/topology/replies/sentinel-messages.ts';
import { pollTargets } from '../../src/topology/polling/poll-targets.ts';
import { Followers } from '../../src/resolver/followers.ts';
import {
  emptyTopology,
  type Change,
  type Observation,
  type Settings,
  type Topology,
} from '../../src/topology/state/topology.ts';
import type { Deployment } from './deployment.ts';
import { foreignMaster } from './foreign-deployment.ts';
import { ModelNodeMonitor, type MonitorOwner } from './node-monitor.ts';
import type { InvariantChecker } from './invariants.ts';
import { linkTimings, SentinelLink, type LinkOwner } from './sentinel-link.ts';

/** The code under test, or a mutant of it. */
export interface Subject {
  readonly step: typeof step;
  readonly nextDeadline: typeof nextDeadline;
  readonly safeUntil: typeof safeUntil;
  readonly admit: typeof admit;
  readonly isForeignNode: typeof isForeignNode;
  readonly followers: (onError: (error: unknown) => void) => Followers;
}

export const realSubject: Subject = {
  step,
  nextDeadline,
  safeUntil,
  admit,
  isForeignNode,
  followers: (onError) => new Followers(onError),
};

/** Simulates `resolver/master-monitor.ts` on virtual time. */
export class ModelResolver {
  readonly followers: Followers;
  topology: Topology;
  readonly links: readonly SentinelLink[];
  readonly #world: Deployment;
  readonly #subject: Subject;
  readonly #checker: InvariantChecker;
  readonly #monitors = new Map<string, ModelNodeMonitor>();
  readonly #inbox: Observation[] = [];
  readonly #accepted = new Set<string>();
  #membership = noMembers;
  #cancelDeadline: () => void = () => {};

  constructor(
    world: Deployment,
    settings: Settings,
    resp3: boolean,
    subject: Subject,
    checker: InvariantChecker,
  ) {
    this.#world = world;
    this.#subject = subject;
    this.#checker = checker;
    this.topology = emptyTopology(settings, world.clock.now);
    this.followers = subject.followers((error) => checker.followerThrew(error));
    const owner: LinkOwner = {
      observe: (observation) => this.observe(observation),
      admit: (key, id, report) => this.#admit(key, id, report),
      onLost: (key) => void this.#accepted.delete(key),
      hasMember: () => this.#accepted.size > 0,
    };
    this.links = world.sentinels.map((sentinel) => new SentinelLink(world, sentinel, resp3, owner));
    this.#refreshLater();
  }

  observe(observation: Observation): void {
    this.#inbox.push(observation);
    if (this.#inbox.length > 1) return;
    for (let next = this.#inbox[0]; next; next = this.#inbox[0]) {
      this.#process(next);
      this.#inbox.shift();
    }
  }

  #admit(key: string, id: string, report: Report): boolean {
    const circumstances = {
      connected: this.#accepted,
      isMasterUp: this.topology.verified,
      addressCount: this.links.length,
    };
    const [membership, verdict] = this.#subject.admit(
      this.#membership,
      key,
      identityOf(id, report, true),
      circumstances,
    );
    this.#membership = membership;
    if (verdict !== 'foreign') this.#accepted.add(key);
    return verdict !== 'foreign';
  }

  #refreshLater(): void {
    const { client, random } = this.#world;
    client.after(linkTimings.refreshIntervalMs * (0.8 + random.fraction() * 0.4), () => {
      for (const link of this.links) link.ask();
      this.#refreshLater();
    });
  }

  #process(observation: Observation): void {
    const { now } = this.#world.clock;
    const before = this.topology;
    const [topology, changes] = this.#subject.step(before, observation, now);
    this.topology = topology;
    this.#updateMonitors();
    this.#scheduleTick(this.#subject.nextDeadline(topology, now), now);
    for (const change of changes) this.#apply(change);
    this.#checker.checkTransition({ before, observation, after: topology, changes, now });
  }

  #apply(change: Change): void {
    if (change.type === 'ask') {
      for (const link of this.links) {
        if ([undefined, addressKey(link.sentinel.address)].includes(change.sentinel)) link.ask();
      }
    } else if (change.type === 'hold' || change.type === 'release') this.followers.notify(change);
    else if (change.type === 'move' && change.from) this.followers.notify(change);
  }

  #updateMonitors(): void {
    const wanted = pollTargets(this.topology, this.#world.clock.now);
    const names = new Set(wanted.map(({ address }) => address.host));
    for (const [name, monitor] of this.#monitors) {
      if (names.has(name)) continue;
      this.#monitors.delete(name);
      monitor.close();
    }
    for (const { address, rate } of wanted) {
      const known = this.#monitors.get(address.host);
      if (known) known.setRate(rate);
      else if (address.host !== foreignMaster) {
        const node = this.#world.node(address.host);
        this.#monitors.set(
          address.host,
          new ModelNodeMonitor(this.#world, node, rate, this.#ownerFor(address)),
        );
      }
    }
  }

  #ownerFor(address: NodeAddress): MonitorOwner {
    return {
      report: (role, roundTripMs) => this.observe({ type: 'role', address, role, roundTripMs }),
      isForeign: (role) => this.#subject.isForeignNode(this.topology, address, role),
      knowsRunId: () =>
        isMaster(this.topology, address) ||
        [...this.topology.sentinels.values()].some(({ report }) =>
          report?.runIds?.some((one) => sameAddress(one, address)),
        ),
    };
  }

  #scheduleTick(deadline: number, now: number): void {
    this.#cancelDeadline();
    if (deadline === Infinity) return;
    this.#cancelDeadline = this.#world.client.after(deadline - now, () => this.observe({ type: 'tick' }));
  }
}
