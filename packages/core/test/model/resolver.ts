import { addressKey } from '../../src/address.ts';
import { nextDeadline, step } from '../../src/topology/decisions.ts';
import { pollTargets } from '../../src/topology/poll-targets.ts';
import { Followers } from '../../src/resolver/followers.ts';
import {
  emptyTopology,
  type Change,
  type Observation,
  type Settings,
  type Topology,
} from '../../src/topology/topology.ts';
import type { Deployment } from './deployment.ts';
import { ModelNodeMonitor } from './node-monitor.ts';
import type { InvariantChecker } from './invariants.ts';
import { linkTimings, SentinelLink } from './sentinel-link.ts';

/** The code under test, or a broken copy of it that the model has to notice. */
export interface Subject {
  readonly step: typeof step;
  readonly nextDeadline: typeof nextDeadline;
  readonly followers: (onError: (error: unknown) => void) => Followers;
}

export const realSubject: Subject = {
  step,
  nextDeadline,
  followers: (onError) => new Followers(onError),
};

/** The acting loop of `resolver.ts` on virtual time: the same inbox, judgement, watches, alarm and followers. */
export class ModelResolver {
  readonly followers: Followers;
  topology: Topology;
  readonly links: readonly SentinelLink[];
  readonly #world: Deployment;
  readonly #subject: Subject;
  readonly #checker: InvariantChecker;
  readonly #watches = new Map<string, ModelNodeMonitor>();
  readonly #inbox: Observation[] = [];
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
    this.links = world.sentinels.map(
      (sentinel) => new SentinelLink(world, sentinel, resp3, (seen) => this.observe(seen)),
    );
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

  /** What `watched-name.ts` does. */
  #refreshLater(): void {
    const { clock, random } = this.#world;
    clock.after(linkTimings.refreshIntervalMs * (0.8 + random.fraction() * 0.4), () => {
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
    for (const [name, watch] of this.#watches) {
      if (names.has(name)) continue;
      this.#watches.delete(name);
      watch.close();
    }
    for (const { address, rate } of wanted) {
      const known = this.#watches.get(address.host);
      const node = this.#world.node(address.host);
      if (known) known.setRate(rate);
      else {
        const report = (role: Parameters<ConstructorParameters<typeof ModelNodeMonitor>[3]>[0]): void =>
          this.observe({ type: 'role', address: node.address, role });
        this.#watches.set(address.host, new ModelNodeMonitor(this.#world, node, rate, report));
      }
    }
  }

  #scheduleTick(deadline: number, now: number): void {
    this.#cancelDeadline();
    if (deadline === Infinity) return;
    this.#cancelDeadline = this.#world.clock.after(deadline - now, () => this.observe({ type: 'tick' }));
  }
}
