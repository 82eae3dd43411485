import { describe, expect, it } from 'vitest';
import { cursorPosition, ScanCursors } from './scan-cursors.ts';

const serverA = { remoteAddress: '10.0.0.1', remotePort: 6379 };
const serverB = { remoteAddress: '10.0.0.2', remotePort: 6379 };

/** A server with four pages, whose cursors are `1` to `3`; another server's cursors would lead it to the wrong page. */
function page(cursor: string): string {
  return `${(Number(cursor) + 1) % 4}`;
}

function scan(connections: Iterable<ScanCursors>): string[] {
  const sent: string[] = [];
  let cursor = '0';
  for (const cursors of connections) {
    sent.push(cursors.toServer(cursor));
    cursor = cursors.toClient(page(sent.at(-1) ?? ''), cursor);
    if (cursor === '0') break;
  }
  return sent;
}

function* inTurn(...servers: readonly (typeof serverA)[]): Generator<ScanCursors> {
  for (;;) for (const server of servers) yield new ScanCursors(server);
}

describe('ScanCursors', () => {
  it('goes on where the cursor came from, on whatever connection', () => {
    expect(scan(inTurn(serverA))).toEqual(['0', '1', '2', '3']);
  });

  it('begins again at another server, and goes on there', () => {
    const [a, b] = [new ScanCursors(serverA), new ScanCursors(serverB)];
    expect(scan([a, a, b, b, b, b])).toEqual(['0', '1', '0', '1', '2', '3']);
  });

  it('refuses a scan whose server changes at each page', () => {
    expect(() => scan(inTurn(serverA, serverB))).toThrow(
      expect.objectContaining({ code: 'SCAN_INTERRUPTED' }),
    );
  });

  it.each(['0', '17', '4294967295', '18446744073709551615', 'x', '-1', ''])(
    'sends the cursor %j, which has no mark, as it is',
    (given) => {
      expect(new ScanCursors(serverA).toServer(given)).toBe(given);
    },
  );

  it('gives cursors that are exact as numbers, and the end as it is', () => {
    const cursors = new ScanCursors(serverA);
    const given = cursors.toClient('4294967295', '0');
    expect(`${Number(given)}`).toBe(given);
    expect(cursors.toServer(given)).toBe('4294967295');
    expect(cursors.toClient('0', given)).toBe('0');
  });

  it('leaves the cursors of a server alone whose own are as large as marked ones', () => {
    const cursors = new ScanCursors(serverA);
    const large = `${2 ** 50 + 1}`;
    expect(cursors.toClient(large, '0')).toBe(large);
    expect(cursors.toServer(large)).toBe(large);
    expect(cursors.toClient('5', large)).toBe('5');
  });
});

it.each([
  ['SCAN', 0],
  ['hscan', 1],
  ['SScan', 1],
  ['zscan', 1],
  ['get', undefined],
])('knows which argument of %s is a cursor', (command, position) => {
  expect(cursorPosition(command)).toBe(position);
});
