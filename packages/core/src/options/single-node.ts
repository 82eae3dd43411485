import { SwitchmasterError } from '../errors.ts';
import type { Location } from './addresses.ts';

/**
 * Keeps a setting for development from turning `durable` off in production. `name` is the option or the variable.
 *
 * @throws SwitchmasterError `INVALID_OPTION` unless `location` is one node.
 */
export function checkSingleNode({ kind, addresses }: Location, name: string): void {
  if (kind === 'node' && addresses.length === 1) return;
  const conflict = kind === 'sentinel' ? 'sentinels' : 'more than one address';
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `\`${name}\` cannot be combined with ${conflict}, because it turns \`durable\` off. Remove it, or configure only the address of one Redis node.`,
  );
}
