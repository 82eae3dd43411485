// One round: the clients write, a fault is injected, the deployment is restored, and every write is looked up.

import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@switchmaster/testing';
import type { ApplicationProcess, ProcessOutcome } from './application-process.ts';
import { serverWait, setMinReplicas, settle } from './deployment.ts';
import { serverEvents, type TraceEvent } from './events.ts';
import { faults, type Target } from './faults.ts';
import { isInterrupted, isPlanned, type Round } from './plan.ts';

export interface RoundOptions {
  /** Writes per second of each client, and as many reads. */
  readonly rate: number;
  /** Demotes the old master once our clients write again, instead of waiting ten seconds for the sentinels. */
  readonly demoteEarly: boolean;
}

export interface RoundResult extends Pick<RoundOptions, 'rate'> {
  readonly round: Round;
  readonly hasNewMaster: boolean;
  /** Unix time in milliseconds. */
  readonly faultAt: number;
  readonly processes: readonly ProcessOutcome[];
  readonly serverEvents: readonly TraceEvent[];
}

/** Over a second, because a leader that has just polled its replicas announces the promotion earlier than usual. */
const warmUpMs = 1200;
/** Polling uses TLS connections, which would delay the promotion if they were opened during it. */
const quietMs = 2000;
/** How long a client may take to write again, once there is a master. */
const resumeTimeoutMs = 20_000;
/** The resolver polls an old master once a second, and then emits the final `loss` event. */
const finalLossMs = 1500;

export async function runRound(
  round: Round,
  target: Target,
  children: readonly ApplicationProcess[],
  options: RoundOptions,
): Promise<RoundResult> {
  const { cluster, master: old } = target;
  if (!round.hasMinReplicas) await setMinReplicas(cluster, 0);
  // The servers' timers fire once a second. Without an offset, each fault would come at the same point of that period.
  const faultAt = Date.now() + warmUpMs + ((round.number * 382) % 1000);
  const at: Scheduler = (ms, action) => sleep(Math.max(0, faultAt + ms - Date.now())).then(action);
  await Promise.all([
    at(0, () => faults[round.kind](target, round)),
    ...children.map((child) => drive(child, round, target, options, at)),
    at(quietMs, () => {}),
  ]);
  await awaitRecovery(round, target, children, options);
  const stopAll = (): Promise<unknown> => Promise.all(children.map((child) => child.call('stop')));
  // The restart closes the connections to a hung master, which would free the clients that still wait for it.
  if (old.state === 'frozen') await stopAll();
  if (old.state !== 'running') await cluster.restart(old);
  const master = await settle(cluster);
  await Promise.all([resumed(children), sleep(finalLossMs)]);
  // All stop first, because the lookups of one process would pause the others.
  await stopAll();
  const processes = await Promise.all(children.map((child) => child.verify(master)));
  if (!round.hasMinReplicas) await setMinReplicas(cluster, 1);
  const steps = serverEvents(cluster, faultAt);
  return { round, rate: options.rate, hasNewMaster: master !== old, faultAt, processes, serverEvents: steps };
}

/** Runs an action this many milliseconds after the fault. */
type Scheduler = (ms: number, action: () => unknown) => Promise<unknown>;

async function drive(
  child: ApplicationProcess,
  round: Round,
  { master }: Target,
  { rate }: RoundOptions,
  at: Scheduler,
): Promise<void> {
  if (child.spec.role === 'starting') await at(round.startMs, () => child.connect(master));
  await child.call('start', rate);
  if (child.spec.role !== 'running') return;
  await Promise.all([
    ...round.stalls.map((stall) => at(stall.startMs, () => child.stall(stall))),
    ...round.proxyStalls.map((stall) => at(stall.startMs, () => child.stallProxy(stall))),
  ]);
}

/** Lets the servers and the clients recover by themselves. */
async function awaitRecovery(
  { kind }: Round,
  { cluster, master: old }: Target,
  children: readonly ApplicationProcess[],
  { demoteEarly }: RoundOptions,
): Promise<void> {
  if (isPlanned(kind) || old.state !== 'running') await cluster.masterAfter(old, serverWait);
  // In a planned failover, a plain client may stay on the old master until its demotion.
  await resumed(children.filter(({ spec }) => spec.role !== 'plain' || !isPlanned(kind)));
  if (demoteEarly || !(isPlanned(kind) || isInterrupted(kind))) return;
  const isDemoted = async (): Promise<boolean> => {
    // The demotion closes all connections, so a query can fail.
    const roles = await Promise.all(cluster.nodes.map((node) => node.role().catch(() => {})));
    return roles.filter((role) => role !== 'replica').length === 1;
  };
  await until(isDemoted, { ...serverWait, what: 'the demotion of the second master' });
}

function resumed(children: readonly ApplicationProcess[]): Promise<unknown> {
  return Promise.all(children.map((child) => child.call('resumed', resumeTimeoutMs)));
}
