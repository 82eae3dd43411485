import { subscribe } from 'node:diagnostics_channel';
import { shared } from '../cross-copy.ts';
import type { RestrictedEvent } from '../topology/reporting/events.ts';

const missedAfterMs = 10_000;

/** What the preload hooks of all adapters have in common. */
export interface PreloadSettings {
  readonly isEnabled: boolean;
  /** Writes each line once. Uses stderr, because another program may parse the application's stdout. */
  readonly log: (line: string) => void;
  /**
   * Requires the application's copies of packages. The hook sees only `require()`, which Node.js bypasses if an ESM loader,
   * such as Yarn's, supplies the source of CommonJS modules.
   */
  readonly loadEarly: (names: readonly string[]) => void;
  /** Warns later if the hook has missed a copy. `patchLoaded` patches the loaded copies, and returns whether any needed it. */
  readonly warnIfMissed: (name: string, patchLoaded: () => boolean) => void;
}

/** Reads `SWITCHMASTER_REGISTER`: `off` disables a preload hook, and `quiet` its log lines. */
export function preloadSettings(): PreloadSettings {
  const setting = process.env['SWITCHMASTER_REGISTER']?.trim().toLowerCase() ?? '';
  // Shared by the hooks of a process, because each sees the denied commands of all resolvers.
  const logged = shared('hook-log', () => new Set<string>());
  const log = (line: string): void => {
    if (logged.has(line) || setting === 'quiet') return;
    logged.add(line);
    process.stderr.write(`switchmaster: ${line}\n`);
  };
  const warnIfMissed = (name: string, patchLoaded: () => boolean): void => {
    const warning = `${name} was loaded without the hook, probably by an ESM loader, so its clients so far can lose writes. Add \`--require ${name}\` after the hook.`;
    const check = (): void => void (patchLoaded() && log(warning));
    setTimeout(check, missedAfterMs).unref();
    process.once('exit', check);
  };
  return { isEnabled: !['off', '0', 'false', 'no'].includes(setting), log, loadEarly, warnIfMissed };
}

function loadEarly(names: readonly string[]): void {
  for (const from of [process.argv[1] ?? '', `${process.cwd()}/`])
    for (const name of names)
      try {
        process.getBuiltinModule('node:module').createRequire(from)(name);
      } catch {
        // The application may not depend on this package. If it does, its own import reports the error.
      }
}

/** Logs each command that a server denies, because an application with a hook has no resolver to listen to. */
export function logRestrictions(log: PreloadSettings['log']): void {
  subscribe('switchmaster:restricted', (event) => log((event as RestrictedEvent).message));
}
