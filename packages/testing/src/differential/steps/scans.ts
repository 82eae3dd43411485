import { outcomeOf } from '../outcome.ts';
import type { ProgramSession } from '../session.ts';
import type { ScanCommand, Args } from '../types.ts';
import type { StepKind } from './step.ts';

export interface Scan {
  readonly kind: 'scan';
  readonly command: ScanCommand;
  readonly how: 'cursor' | 'iterator';
  readonly size: number;
}

const pageSize = 40;

/** The commands that fill a collection for each kind of scan. For `SCAN`, the members are keys. */
const fill: Readonly<Record<ScanCommand, (key: string, members: Args) => readonly Args[]>> = {
  SCAN: (key, members) => [['MSET', ...members.flatMap((member) => [`${key}:${member}`, '1'])]],
  SSCAN: (key, members) => [['SADD', key, ...members]],
  HSCAN: (key, members) => [['HSET', key, ...members.flatMap((member) => [member, '1'])]],
  ZSCAN: (key, members) => [['ZADD', key, ...members.flatMap((member) => ['1', member])]],
};

/** Scans a collection that does not change. Every member must be found, and duplicates are allowed. */
export const scan: StepKind<Scan> = {
  generate: (random) => ({
    kind: 'scan',
    command: random.pick(['SCAN', 'SSCAN', 'HSCAN', 'ZSCAN']),
    how: random.pick(['cursor', 'iterator']),
    size: 600,
  }),
  format: ({ command, how, size }) => `client.scanAll('${command}', { members: ${size}, by: '${how}' })`,
  run: async (step, session) => [await outcomeOf(read(step, session))],
};

async function read({ command, how, size }: Scan, session: ProgramSession): Promise<unknown> {
  const members = Array.from({ length: size }, (_, i) => `m${i}`);
  const key = session.uniqueKey('scanned');
  for (const args of fill[command](key, members)) await session.client.command(...args);
  const found = new Set<string>();
  const pages = how === 'iterator' && session.client.scan ? byIterator : byCursor;
  for await (const element of pages(command, key, session)) {
    found.add(String(element).slice(command === 'SCAN' ? key.length + 1 : 0));
  }
  return { found: members.filter((member) => found.has(member)).length };
}

async function* byIterator(
  command: ScanCommand,
  key: string,
  { client }: ProgramSession,
): AsyncIterable<unknown> {
  yield* client.scan?.(command, command === 'SCAN' ? `${key}:*` : key, pageSize) ?? [];
}

async function* byCursor(command: ScanCommand, key: string, session: ProgramSession): AsyncIterable<unknown> {
  const where = command === 'SCAN' ? [] : [key];
  const what = command === 'SCAN' ? ['MATCH', `${key}:*`, 'COUNT', '2000'] : ['COUNT', String(pageSize)];
  let cursor = '0';
  do {
    const [next, page] = (await session.client.command(command, ...where, cursor, ...what)) as [
      unknown,
      unknown[],
    ];
    // Hash values and scores are harmless here, because no member has such a name.
    yield* page.flat();
    cursor = String(next);
    await session.pause();
  } while (cursor !== '0');
}
