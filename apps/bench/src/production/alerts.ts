import { subscribe } from 'node:diagnostics_channel';
import type { DiagnosticMessages } from '@switchmaster/core';

/** How long a hold or a stale master may last, as in the rules of packages/telemetry. */
const limitMs = 15_000;

/** Reports each event of this process that would fire a warning or a critical Prometheus alert, by the alert's name. */
export function watchAlerts(onAlert: (name: string) => void): void {
  const on = <Name extends keyof DiagnosticMessages>(
    name: Name,
    alertOf: (event: DiagnosticMessages[Name]) => string | false,
  ): void =>
    subscribe(`switchmaster:${name}`, (event) => {
      const alert = alertOf(event as DiagnosticMessages[Name]);
      if (alert) onAlert(alert);
    });
  on('loss', ({ bytes }) =>
    bytes === undefined ? 'RedisWritesPossiblyLost' : bytes > 0 && 'RedisWritesLost',
  );
  on('stale-master', ({ forMs }) => forMs > limitMs && 'RedisStaleMaster');
  on('release', ({ heldMs }) => heldMs > limitMs && 'RedisTrafficHeld');
  on(
    'switch',
    ({ phases: { heldAt = NaN, movedAt = NaN } }) => movedAt - heldAt > limitMs && 'RedisTrafficHeld',
  );
  on('minority', ({ minority }) => minority && 'RedisSentinelMinority');
}
