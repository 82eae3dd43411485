type Argument = string | Uint8Array | number;

export interface BlockingTimeout {
  /** The index of the argument, counted from the command name. */
  readonly index: number;
  readonly unitMs: 1 | 1000;
  /** 0 blocks indefinitely. */
  readonly timeoutMs: number;
}

type Position = readonly [index: number, unitMs: 1 | 1000];

/** The position of the timeout argument, which `COMMAND` does not report. Index -1 is the last argument. */
const positions: ReadonlyMap<string, Position> = new Map<string, Position>([
  ...['BLPOP', 'BRPOP', 'BZPOPMIN', 'BZPOPMAX', 'BRPOPLPUSH', 'BLMOVE'].map((name): [string, Position] => [
    name,
    [-1, 1000],
  ]),
  ['BLMOVEM', [5, 1000]],
  ['BZMOVE', [4, 1000]],
  ['BLMPOP', [1, 1000]],
  ['BZMPOP', [1, 1000]],
  ['WAIT', [2, 1]],
  ['WAITAOF', [3, 1]],
]);

/** Redis 6.2 rounds 0.001 seconds down to 0, which blocks indefinitely. */
const minTimeoutMs = 2;

/** The timeout of a blocking command. Returns `undefined` if the command does not block with these arguments. */
export function blockingTimeout(command: readonly Argument[]): BlockingTimeout | undefined {
  const position = positionIn(command);
  if (!position) return undefined;
  const [offset, unitMs] = position;
  const index = (offset + command.length) % command.length;
  const timeoutMs = Number(textOf(command[index])) * unitMs;
  return timeoutMs >= 0 ? { index, unitMs, timeoutMs } : undefined;
}

/**
 * Shortens the timeout of a blocking command that is resent after `elapsedMs`. The result is never 0, which would block
 * indefinitely. Returns `undefined` for a command that does not block.
 *
 * @example
 * withRemainingTimeout(['BLPOP', 'queue', '5'], 2000); // ['BLPOP', 'queue', '3']
 */
export function withRemainingTimeout(
  command: readonly Argument[],
  elapsedMs: number,
): Argument[] | undefined {
  const timeout = blockingTimeout(command);
  if (!timeout) return undefined;
  if (timeout.timeoutMs === 0) return [...command];
  const remainingMs = Math.max(minTimeoutMs, Math.round(timeout.timeoutMs - elapsedMs));
  return command.with(timeout.index, `${remainingMs / timeout.unitMs}`);
}

function positionIn(command: readonly Argument[]): Position | undefined {
  const name = textOf(command[0]).toUpperCase();
  if (name !== 'XREAD' && name !== 'XREADGROUP') return positions.get(name);
  // Skip the group and consumer names of XREADGROUP, because either could be the string "BLOCK" or "STREAMS".
  const first = name === 'XREADGROUP' ? 4 : 1;
  const index = command.findIndex((arg, i) => i >= first && /^(BLOCK|STREAMS)$/i.test(textOf(arg)));
  return textOf(command[index]).toUpperCase() === 'BLOCK' ? [index + 1, 1] : undefined;
}

function textOf(argument: Argument | undefined): string {
  return argument instanceof Uint8Array ? Buffer.from(argument).toString() : `${argument}`;
}
