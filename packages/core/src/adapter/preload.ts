import { subscribe } from 'node:diagnostics_channel';
import { shared } from '../cross-copy.ts';
import type { RestrictedEvent } from '../topology/reporting/events.ts';

/** What the preload hooks of all adapters have in common. */
export interface PreloadSettings {
  readonly isEnabled: boolean;
  /** Writes each line once. Uses stderr, because another program may parse the application's stdout. */
  readonly log: (line: string) => void;
}

/** Reads `SWITCHMASTER_REGISTER`: `off` disables a preload hook, and `quiet` its log lines. */
export function preloadSettings(): PreloadSettings {
  const setting = process.env['SWITCHMASTER_REGISTER']?.trim().toLowerCase() ?? '';
  // Shared by the hooks of a process, because each sees the denied commands of all resolvers.
  const logged = shared('hook-log', () => new Set<string>());
  return {
    isEnabled: !['off', '0', 'false', 'no'].includes(setting),
    log(line) {
      if (logged.has(line) || setting === 'quiet') return;
      logged.add(line);
      process.stderr.write(`switchmaster: ${line}\n`);
    },
  };
}

/** Logs each command that a server denies, because an application with a hook has no resolver to listen to. */
export function logRestrictions(log: PreloadSettings['log']): void {
  subscribe('switchmaster:restricted', (event) => log((event as RestrictedEvent).message));
}
