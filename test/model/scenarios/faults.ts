import * as fc from 'fast-check';
import type { Deployment } from '../servers/deployment.ts';
import { affecting } from '../base/fault-log.ts';
import { client } from '../base/network.ts';
import type { RedisNode } from '../servers/redis-node.ts';
import type { Sentinel } from '../servers/sentinel.ts';
import type { Server } from '../servers/server.ts';

/** The events of a failover at which a fault can be injected. */
const steps = [
  '+sdown',
  '+odown',
  '+try-failover',
  '+elected-leader',
  '+selected-slave',
  '+failover-state-send-slaveof-noone',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+failover-end',
  '+switch-master',
] as const;

const nodeFaults = [
  'crash',
  'restart',
  'restart as master',
  'restart with a new IP address',
  'stale name',
  'freeze',
  'thaw',
  'kill clients',
  'promote',
  'demote',
] as const;
const sentinelFaults = [
  ...['crash', 'restart', 'restart with an old file', 'freeze', 'thaw', 'failover', 'reset', 'monitor again'],
  ...['break its connection', 'cut off from the client', 'reuse its address'],
] as const;
const networkFaults = ['partition', 'heal', 'lossy', 'slow'] as const;
const clientFaults = ['join', 'leave', 'throw', 'suspect', 'stop', 'stop'] as const;

export type Fault =
  | { readonly at: 'node'; readonly which: number; readonly what: string }
  | { readonly at: 'sentinel'; readonly which: number; readonly what: string }
  | { readonly at: 'network'; readonly island: readonly boolean[]; readonly what: string }
  | { readonly at: 'client'; readonly which: number; readonly what: string }
  /** Injected at an event of the next failover. The target is its leader, candidate or master. */
  | { readonly at: 'step'; readonly step: string; readonly whom: string; readonly what: string };

export interface TimedFault {
  readonly afterMs: number;
  readonly fault: Fault;
}

/** One kind of fault for `fc.oneof`. */
export function weighted<const At, Fields>(
  weight: number,
  at: At,
  fields: { [Key in keyof Fields]: fc.Arbitrary<Fields[Key]> },
): fc.WeightedArbitrary<{ at: At } & Fields> {
  return { weight, arbitrary: fc.record(fields).map((values) => ({ at, ...(values as Fields) })) };
}

const ordinal = fc.nat(4);
const anyFault: fc.Arbitrary<Fault> = fc.oneof(
  weighted(5, 'node', { which: ordinal, what: fc.constantFrom(...nodeFaults) }),
  weighted(8, 'sentinel', { which: ordinal, what: fc.constantFrom(...sentinelFaults) }),
  weighted(3, 'network', {
    island: fc.array(fc.boolean(), { minLength: 10, maxLength: 10 }),
    what: fc.constantFrom(...networkFaults),
  }),
  weighted(3, 'client', { which: ordinal, what: fc.constantFrom(...clientFaults) }),
  weighted(5, 'step', {
    // The steps around the promotion are the most fragile.
    step: fc.constantFrom(...steps, ...steps.slice(4, 8)),
    whom: fc.constantFrom('leader', 'candidate', 'master'),
    what: fc.constantFrom('crash', 'freeze', 'cut off', 'reset', 'stop the client', 'stale name'),
  }),
);

const afterMs = fc.oneof(fc.nat(150), fc.nat(2500));
const some = (maxLength: number): fc.Arbitrary<TimedFault[]> =>
  fc.array(fc.record({ afterMs, fault: anyFault }), { maxLength, size: 'max' });

/** A fault that causes a failover, planned or not. */
const trigger: fc.Arbitrary<Fault> = fc.oneof(
  weighted(1, 'sentinel', { which: ordinal, what: fc.constant('failover') }),
  weighted(1, 'node', { which: fc.constant(0), what: fc.constantFrom('crash', 'freeze') }),
);

/** Gives the last fault time to take effect before the repair. */
const nothing: Fault = { at: 'network', island: [], what: 'heal' };

/** A series of faults with at least one failover. */
export const faults: fc.Arbitrary<TimedFault[]> = fc
  .tuple(
    some(3),
    fc.record({ afterMs: fc.nat(1200), fault: trigger }),
    some(7),
    fc.integer({ min: 800, max: 3000 }),
  )
  .map(([before, first, after, last]) => [...before, first, ...after, { afterMs: last, fault: nothing }]);

/** The faults that involve the resolver's clients. */
export interface Clients {
  join(): void;
  leave(which: number): void;
  throw(): void;
  suspect(node: string): void;
  stop(): void;
}

export function injectFault(world: Deployment, clients: Clients, fault: Fault): void {
  world.trace?.log('fault', formatFault(world, fault));
  switch (fault.at) {
    case 'node':
      return injectNodeFault(world, nameOfNode(world, fault.which), fault.what);
    case 'sentinel':
      return injectSentinelFault(world, fault.which, fault.what);
    case 'network':
      return injectNetworkFault(world, fault.island, fault.what);
    case 'client':
      return injectClientFault(world, clients, fault.which, fault.what);
    case 'step':
      return world.addTrigger({
        channel: fault.step,
        inject: (leader) => injectAtStep(clients, leader, fault),
      });
  }
}

function demote(node: RedisNode): void {
  const { world, name, now } = node;
  const of = world.random.pick(world.nodes).name;
  world.demotions.push({ name, of, at: now });
  node.replicate(of);
}

function injectNodeFault(world: Deployment, name: string, what: string): void {
  const node = world.node(name);
  if (['promote', 'demote', 'restart as master'].includes(what)) world.reconfiguredAt.push(node.now);
  if (what === 'crash') node.crash();
  else if (what === 'freeze') node.freeze();
  else if (what === 'thaw') node.thaw();
  else if (what === 'kill clients') node.breakConnections();
  else if (what === 'promote') node.replicate(undefined);
  else if (what === 'demote') demote(node);
  else if (what === 'stale name') misroute(node);
  else if (what === 'restart with a new IP address') node.relocate();
  else node.restart(what === 'restart as master');
}

function misroute(server: Server): void {
  server.world.misrouted.add(server.name);
  server.world.network.faults.begin('misrouted', affecting(client, server.name));
  server.breakConnections();
}

function injectSentinelFault(world: Deployment, nth: number, what: string): void {
  const which = nth % world.sentinels.length;
  const sentinel = world.sentinels[which];
  if (sentinel === undefined) return;
  if (['monitor again', 'restart with an old file'].includes(what)) world.reconfiguredAt.push(sentinel.now);
  if (what === 'crash') sentinel.crash();
  else if (what === 'freeze') sentinel.freeze();
  else if (what === 'thaw') sentinel.thaw();
  else if (what === 'failover') sentinel.forceFailover();
  else if (what === 'reset') sentinel.reset(undefined);
  else if (what === 'monitor again') sentinel.reset(sentinel.master);
  else if (what === 'break its connection') sentinel.breakConnections();
  else if (what === 'cut off from the client') world.network.cut(client, sentinel.name);
  else if (what === 'reuse its address') {
    // Most configured addresses leading elsewhere would mean that the deployment was set up again.
    if (world.sentinels.every(({ name }) => !world.misrouted.has(name))) misroute(sentinel);
  } else sentinel.restart(what === 'restart' ? 0 : world.random.between(1, 6));
}

function injectNetworkFault(world: Deployment, island: readonly boolean[], what: string): void {
  if (what === 'partition') world.network.partition(allProcesses(world).filter((_, index) => island[index]));
  else if (what === 'heal') world.network.heal();
  else world.network.degrade(what === 'lossy' ? 'lossy' : 'slow');
}

function injectClientFault(world: Deployment, clients: Clients, nth: number, what: string): void {
  if (what === 'join') clients.join();
  else if (what === 'leave') clients.leave(nth);
  else if (what === 'throw') clients.throw();
  else if (what === 'stop') clients.stop();
  else clients.suspect(nameOfNode(world, nth));
}

function injectAtStep(
  clients: Clients,
  leader: Sentinel,
  { whom, what, step }: Extract<Fault, { at: 'step' }>,
): void {
  const { world } = leader;
  const targetName =
    whom === 'leader' ? leader.name : whom === 'master' ? leader.master : leader.failover?.candidate;
  if (!targetName) return;
  world.trace?.log('fault', `${step} of ${leader.name}: ${what} ${targetName}`);
  const target = whom === 'leader' ? leader : world.node(targetName);
  if (what === 'crash') target.crash();
  else if (what === 'freeze') target.freeze();
  else if (what === 'cut off') world.network.partition([targetName]);
  else if (what === 'stop the client') clients.stop();
  else if (what === 'stale name') misroute(world.node(whom === 'leader' ? leader.master : targetName));
  else leader.reset(undefined);
}

function allProcesses(world: Deployment): string[] {
  return [client, ...world.nodes, ...world.sentinels].map((one) =>
    typeof one === 'string' ? one : one.name,
  );
}

function nameOfNode(world: Deployment, nth: number): string {
  return world.nodes[nth % world.nodes.length]?.name ?? '';
}

function formatFault(world: Deployment, fault: Fault): string {
  switch (fault.at) {
    case 'node':
      return `${fault.what}: ${nameOfNode(world, fault.which)}`;
    case 'sentinel':
      return `${fault.what}: s${(fault.which % world.sentinels.length) + 1}`;
    case 'network': {
      const island = allProcesses(world).filter((_, index) => fault.island[index]);
      return fault.what === 'partition' ? `partition: ${island.join(' ')}` : fault.what;
    }
    case 'client':
      return `client: ${fault.what}`;
    case 'step':
      return `at the next ${fault.step}: ${fault.what} (${fault.whom})`;
  }
}
