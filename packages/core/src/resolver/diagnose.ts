import type { SwitchmasterError } from '../errors.ts';
import type { Resolver } from './types.ts';

/** Calls {@link Resolver.diagnose}, which a resolver from an older copy of this package lacks. */
export function diagnose(
  resolver: Partial<Pick<Resolver, 'diagnose'>> | undefined,
): SwitchmasterError | undefined {
  return resolver?.diagnose?.();
}
