import { maxTimeoutMs } from './clock.ts';
import { SwitchmasterError } from './errors.ts';

/** The error for a wrong option: its name, what was expected, what came. */
export function invalid(option: string, expected: string, got: string): SwitchmasterError {
  return new SwitchmasterError('INVALID_OPTION', `\`${option}\`: expected ${expected}, got ${got}`);
}

/** A value as messages show it. A text that may be a URL with a password is not; see {@link kindOf} for other secrets. */
export function show(value: unknown): string {
  if (typeof value === 'string') return /:\/\/|@/.test(value) ? 'another text' : `'${value}'`;
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean') return `${value}`;
  return kindOf(value);
}

/** What kind of value it is: all that a message may say of a secret. */
export function kindOf(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

export function oneOf<T extends string>(value: unknown, option: string, choices: readonly [T, ...T[]]): T {
  const found = value === undefined ? choices[0] : choices.find((choice) => choice === value);
  if (found === undefined) throw invalid(option, choices.map(show).join(' or '), show(value));
  return found;
}

export function duration(value: unknown, option: string, fallback: number): number {
  if (value === undefined) return fallback;
  if (typeof value === 'number' && value > 0 && value <= maxTimeoutMs) return value;
  throw invalid(option, 'a duration in milliseconds greater than 0', show(value));
}

export function count(value: unknown, option: string, fallback: number): number {
  if (value === undefined) return fallback;
  if (typeof value === 'number' && Number.isInteger(value) && value > 0) return value;
  throw invalid(option, 'a whole number greater than 0', show(value));
}

export function flag(value: unknown, option: string, fallback: boolean): boolean {
  if (value === undefined || typeof value === 'boolean') return value ?? fallback;
  throw invalid(option, 'true or false', show(value));
}

/** What is said of an `undefined` that somebody gave: it was most likely read from the environment. */
export const unset = 'undefined, as from an environment variable that is not set';

/** What came for an option that is missing. */
export function missing(options: object, option: string): string {
  return option in options ? unset : 'undefined';
}

/**
 * Refuses what is no object, and an object with a key that is not `known`. `cureFor` says what to do about a key that
 * belongs elsewhere.
 */
export function knownKeys(
  options: unknown,
  what: string,
  known: readonly string[],
  hintFor: (key: string) => string | undefined = () => undefined,
): void {
  if (typeof options !== 'object' || options === null) {
    throw new SwitchmasterError('INVALID_OPTION', `${what} expects an object, got ${kindOf(options)}`);
  }
  const unknown = Object.keys(options).find((key) => !known.includes(key));
  if (unknown !== undefined) {
    const hint = hintFor(unknown) ?? `known are ${known.join(', ')}`;
    throw new SwitchmasterError('INVALID_OPTION', `unknown option \`${unknown}\` in ${what}; ${hint}`);
  }
}
