import type { Roles } from '../servers/failover.ts';
import { client } from '../base/network.ts';
import type { Server } from '../servers/server.ts';

/** By then, the leader has promoted the candidate. */
const promotedMs = 200;

/** By then, the sentinels have announced the candidate, and the resolver has noticed which servers it cannot reach. */
const noticedMs = 3000;

/** A master that returns waits `hold.timeoutMs` for a sentinel, of which the resolver's backoff can take over a second. */
const maxLeadMs = 600;

/**
 * Cuts the client off, either from all servers, or from the candidate and later from the sentinels. The partition ends for
 * one server at a time. Returns its duration.
 */
export function partitionClient({ leader: { world }, master, candidate }: Roles, extraMs: number): number {
  const { clock, network, random, nodes, sentinels } = world;
  const endMs = noticedMs + extraMs;
  const cut = ({ name }: Server): void => {
    world.trace?.log('fault', `the client loses ${name}`);
    network.cut(client, name);
  };
  if (random.oneIn(2)) [...nodes, ...sentinels].forEach(cut);
  else {
    cut(world.node(candidate));
    clock.after(noticedMs, () => sentinels.forEach(cut));
  }
  // The old master keeps its role while the sentinels cannot reach it.
  if (random.oneIn(2)) {
    clock.after(promotedMs, () => network.partition([master]));
    clock.after(endMs, () => network.partition([]));
  }
  for (const { name } of [...nodes, ...sentinels])
    clock.after(endMs + random.between(0, maxLeadMs), () => network.restore(client, name));
  return endMs + maxLeadMs;
}
