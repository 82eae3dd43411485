/** What the preload hooks of all adapters have in common. */
export interface PreloadSettings {
  readonly isEnabled: boolean;
  /** Writes each line once. Uses stderr, because another program may parse the application's stdout. */
  readonly log: (line: string) => void;
}

/** Reads `SWITCHMASTER_REGISTER`: `off` disables a preload hook, and `quiet` its log lines. */
export function preloadSettings(): PreloadSettings {
  const setting = process.env['SWITCHMASTER_REGISTER']?.trim().toLowerCase() ?? '';
  const logged = new Set<string>();
  return {
    isEnabled: !['off', '0', 'false', 'no'].includes(setting),
    log(line) {
      if (logged.has(line) || setting === 'quiet') return;
      logged.add(line);
      process.stderr.write(`switchmaster: ${line}\n`);
    },
  };
}
