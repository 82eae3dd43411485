import { warn } from '../process-warning.ts';

const emitted = new Set<string>();

/** Emits a process warning about a setting that is not applied. */
export function warnIgnored(message: string): void {
  warn('SWITCHMASTER_SETTING_IGNORED', message);
}

/** Like {@link warnIgnored}, for options that are parsed again for each client. */
export function warnIgnoredOnce(message: string): void {
  if (!emitted.has(message)) warnIgnored(message);
  emitted.add(message);
}
