import { subscribe } from 'node:diagnostics_channel';
import type { DiagnosticMessages } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';

/** One line of a trace. */
export interface TraceEvent {
  /** Unix time in milliseconds. */
  readonly at: number;
  readonly text: string;
  readonly isStall?: boolean;
  /** The name of the warning or critical Prometheus alert that it would fire. */
  readonly alert?: string | false;
}

export const lossAlerts = { known: 'RedisWritesLost', unknown: 'RedisWritesPossiblyLost' } as const;

/** How long a hold or a stale master may last, as in the rules of packages/telemetry. */
const limitMs = 15_000;

/** Reports the events of all resolvers in this process. */
export function watchResolvers(onEvent: (event: TraceEvent) => void): void {
  const on = <Name extends keyof DiagnosticMessages>(
    name: Name,
    alertOf: (event: DiagnosticMessages[Name]) => string | false = () => false,
  ): void =>
    subscribe(`switchmaster:${name}`, (message) => {
      const event = message as DiagnosticMessages[Name];
      const alert = alertOf(event);
      // `stale-master` repeats every second.
      if (alert || name !== 'stale-master')
        onEvent({ at: Date.now(), text: `${name} ${formatFields(event)}`, alert });
    });
  on('hold');
  on('loss', ({ bytes }) => (bytes === undefined ? lossAlerts.unknown : bytes > 0 && lossAlerts.known));
  on('stale-master', ({ forMs }) => forMs > limitMs && 'RedisStaleMaster');
  on('release', ({ heldMs }) => heldMs > limitMs && 'RedisTrafficHeld');
  on(
    'switch',
    ({ phases: { heldAt = NaN, movedAt = NaN } }) => movedAt - heldAt > limitMs && 'RedisTrafficHeld',
  );
  on('minority', ({ minority }) => minority && 'RedisSentinelMinority');
}

/** Reports each stall that really happened, whether it was injected or the machine was busy. */
export function watchStalls(onEvent: (event: TraceEvent) => void): void {
  let last = Date.now();
  setInterval(() => {
    const now = Date.now();
    if (now - last > 45) onEvent({ at: last, text: `event-loop stall of ${now - last} ms`, isStall: true });
    last = now;
  }, 20);
}

/** Parses a line of `switchmaster proxy --json`. */
export function proxyEvent(line: string): TraceEvent {
  const event = JSON.parse(line) as { at: number | string };
  return { at: new Date(event.at).getTime(), text: `proxy: ${formatFields(event)}` };
}

const serverSteps =
  /\+(odown|try-failover|selected-slave|promoted-slave|switch-master|reboot|tilt)|-failover-abort\S*|MASTER MODE enabled|REPLICAOF \S+ enabled|Full resync from|Successful partial resynchronization|sync: Finished/;

/** The steps of a failover, from the servers' logs. Polling for them would disturb the measurement. */
export function serverEvents(cluster: Cluster, since: number): TraceEvent[] {
  return Object.entries({ node: cluster.nodes, sentinel: cluster.sentinelHandles }).flatMap(
    ([kind, members]) =>
      members.flatMap(({ host, process }) =>
        process
          .logTail(300)
          .split('\n')
          .flatMap((line) => {
            // 4711:M 28 Dec 2026 10:20:25.123 * MASTER MODE enabled
            const at = Date.parse(line.split(' ').slice(1, 5).join(' '));
            const step = serverSteps.exec(line)?.[0];
            return step && at >= since ? [{ at, text: `${kind} on ${host}: ${step}` }] : [];
          }),
      ),
  );
}

function formatFields(event: object): string {
  return Object.entries(event)
    .filter(([key, value]) => typeof value !== 'object' && key !== 'name' && key !== 'at')
    .map(([key, value]) => `${key}=${typeof value === 'number' ? Math.round(value) : String(value)}`)
    .join(' ');
}
