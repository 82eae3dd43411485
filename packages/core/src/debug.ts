import { debuglog } from 'node:util';

const log = debuglog('switchmaster');
// Bun has no `enabled`. Its logger still checks the section's name.
const isEnabled = (log.enabled as boolean | undefined) ?? Boolean(process.env['NODE_DEBUG']);

/**
 * Prints a line with `NODE_DEBUG=switchmaster`. It is `undefined` otherwise, so `debug?.(…)` does not evaluate its
 * argument. Never pass a key, a value or a secret.
 */
export const debug: ((line: string) => void) | undefined = isEnabled
  ? (line) => log('%s %s', new Date().toISOString(), line)
  : undefined;
