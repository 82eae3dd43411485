import type { Servers } from './servers.ts';

/**
 * Whether a fault can lose acknowledged writes.
 *
 * - `none`: never.
 * - `planned`: a planned failover. Only if another fault hits a server that takes part in it.
 * - `participant`: stops a server that a failover needs, or slows replication. Never by itself.
 * - `master`: stops or isolates the master. Writes that have not reached a replica are lost.
 */
export type LossRisk = 'none' | 'planned' | 'participant' | 'master';

export interface Fault {
  readonly name: string;
  readonly risk: LossRisk;
  /** Relative probability of being picked. */
  readonly weight: number;
  /** `random` is derived from the seed. Use it for any choice that the fault makes. */
  readonly inject: (servers: Servers, random: number) => Promise<unknown>;
}

export const faults: readonly Fault[] = [
  fault('failover', 'planned', 6, ({ cluster }) => cluster.failover(cluster.name, { timeoutMs: 3000 })),
  fault('kill-master', 'master', 3, (servers) => servers.onMaster((node) => servers.cluster.kill(node))),
  fault('freeze-master', 'master', 3, (servers) => servers.onMaster((node) => servers.cluster.freeze(node))),
  fault('restart-master', 'master', 2, (servers) =>
    servers.onMaster((node) => servers.cluster.restart(node)),
  ),
  fault('isolate-master', 'master', 2, (servers) => servers.onMaster((node) => servers.isolate(node))),
  fault('kill-replica', 'participant', 1, (servers, random) =>
    servers.onReplica(random, (node) => servers.cluster.kill(node)),
  ),
  fault('freeze-replica', 'participant', 1, (servers, random) =>
    servers.onReplica(random, (node) => servers.cluster.freeze(node)),
  ),
  fault('restart-replica', 'participant', 1, (servers, random) =>
    servers.onReplica(random, (node) => servers.cluster.restart(node)),
  ),
  fault('stop-sentinel', 'participant', 2, (servers, random) =>
    servers.onSentinel(random, (sentinel) => servers.cluster.kill(sentinel)),
  ),
  fault('replace-sentinel', 'participant', 1, (servers, random) => servers.replaceSentinel(random)),
  fault('isolate-sentinel', 'participant', 1, (servers, random) =>
    servers.onSentinel(random, (sentinel) => servers.cluster.isolate(sentinel)),
  ),
  // `SENTINEL RESET`: the sentinels clear their lists of replicas and other sentinels, and rediscover them.
  fault('reset-sentinels', 'participant', 1, (servers) => servers.sendToSentinels('SENTINEL', 'RESET', '*')),
  // The master's traffic is delayed or throttled.
  fault('slow-master', 'participant', 2, (servers, random) =>
    servers.onMaster((node) => (servers.cluster.proxy(node).delayMs = 5 + (random % 60))),
  ),
  fault('dripping-master', 'participant', 1, (servers) =>
    servers.onMaster((node) => (servers.cluster.proxy(node).throttle = { bytes: 2048, everyMs: 10 })),
  ),
  // The clients' connections stay open, but all data on them is dropped.
  fault('dead-lines', 'none', 2, (servers) => servers.onMaster((node) => servers.blackholeClients(node))),
  fault('client-kill', 'none', 3, (servers) =>
    servers.onMaster((node) => node.command('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes')),
  ),
  // The master replies to the paused writes when the pause ends, possibly just before a promotion.
  fault('client-pause', 'participant', 2, (servers, random) =>
    servers.onMaster((node) =>
      node.command('CLIENT', 'PAUSE', 50 + (random % 400), random % 2 ? 'WRITE' : 'ALL'),
    ),
  ),
];

function fault(name: string, risk: LossRisk, weight: number, inject: Fault['inject']): Fault {
  return { name, risk, weight, inject };
}
