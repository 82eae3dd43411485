type Argument = string | Uint8Array | number;

/** Where a command that blocks has its timeout, and in which unit. */
interface Timeout {
  readonly index: number;
  readonly unitMs: 1 | 1000;
}

/** The index of a timeout from the command's name on; -1 is the last argument. */
const timeouts: ReadonlyMap<string, Timeout> = new Map([
  ...['BLPOP', 'BRPOP', 'BZPOPMIN', 'BZPOPMAX', 'BRPOPLPUSH', 'BLMOVE'].map((name): [string, Timeout] => [
    name,
    { index: -1, unitMs: 1000 },
  ]),
  ...['BLMPOP', 'BZMPOP'].map((name): [string, Timeout] => [name, { index: 1, unitMs: 1000 }]),
  ['WAIT', { index: 2, unitMs: 1 }],
  ['WAITAOF', { index: 3, unitMs: 1 }],
]);

/**
 * A command that has blocked for `elapsedMs` and is given again, with the rest of its timeout. `undefined` for a command
 * that does not block. Without a timeout, a command blocks for ever, so the rest is never 0.
 *
 * @example
 * stillWaiting(['BLPOP', 'queue', '5'], 2000); // ['BLPOP', 'queue', '3']
 */
export function stillWaiting(command: readonly Argument[], elapsedMs: number): Argument[] | undefined {
  const timeout = timeoutOf(command);
  const index = timeout && (timeout.index + command.length) % command.length;
  const value = index === undefined ? NaN : Number(argumentText(command[index]));
  if (timeout === undefined || index === undefined || !(value >= 0)) return undefined;
  if (value === 0) return [...command];
  const leftMs = Math.max(1, Math.round(value * timeout.unitMs - elapsedMs));
  return command.with(index, `${leftMs / timeout.unitMs}`);
}

function timeoutOf(command: readonly Argument[]): Timeout | undefined {
  const name = argumentText(command[0]).toUpperCase();
  if (name !== 'XREAD' && name !== 'XREADGROUP') return timeouts.get(name);
  const words = command.slice(0, 10).map((word) => argumentText(word).toUpperCase());
  // A group and a consumer may have any name.
  const block = words.indexOf('BLOCK', name === 'XREADGROUP' ? 4 : 1);
  const isOption = block > 0 && !words.slice(0, block).includes('STREAMS');
  return isOption ? { index: block + 1, unitMs: 1 } : undefined;
}

function argumentText(argument: Argument | undefined): string {
  return argument instanceof Uint8Array ? Buffer.from(argument).toString() : `${argument}`;
}
