import { describe, expect, it } from 'vitest';
import { cursorPosition, ScanCursors } from './scan-cursors.ts';

const serverA = { remoteAddress: '10.0.0.1', remotePort: 6379 };
const serverB = { remoteAddress: '10.0.0.2', remotePort: 6379 };

/** Returns the next cursor of a scan with four pages. */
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

function* alternating(...servers: readonly (typeof serverA)[]): Generator<ScanCursors> {
  for (;;) for (const server of servers) yield new ScanCursors(server);
}

describe('ScanCursors', () => {
  it('continues on any connection to the same server', () => {
    expect(scan(alternating(serverA))).toEqual(['0', '1', '2', '3']);
  });

  it('keeps the format of cursors, which applications can store', () => {
    const cursors = [serverA, serverB].map((server) => new ScanCursors(server).toClient('1', '0'));
    expect(cursors).toEqual(['3235656562114561', '1579963849375745']);
  });

  it('restarts on another server', () => {
    const [a, b] = [new ScanCursors(serverA), new ScanCursors(serverB)];
    expect(scan([a, a, b, b, b, b])).toEqual(['0', '1', '0', '1', '2', '3']);
  });

  it('fails a scan whose server changes on every page', () => {
    expect(() => scan(alternating(serverA, serverB))).toThrow(
      expect.objectContaining({ code: 'SCAN_INTERRUPTED' }),
    );
  });

  it.each(['0', '17', '4294967295', '18446744073709551615', 'x', '-1', ''])(
    'sends the untagged cursor %j unchanged',
    (cursor) => {
      expect(new ScanCursors(serverA).toServer(cursor)).toBe(cursor);
    },
  );

  it('returns safe integers, and does not tag the final 0', () => {
    const cursors = new ScanCursors(serverA);
    const cursor = cursors.toClient('4294967295', '0');
    expect(`${Number(cursor)}`).toBe(cursor);
    expect(cursors.toServer(cursor)).toBe('4294967295');
    expect(cursors.toClient('0', cursor)).toBe('0');
  });

  it('stops tagging for a server whose own cursors are as large as tagged ones', () => {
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
  ['phscan', 2],
  ['phpathscan', undefined],
  ['get', undefined],
])('finds the cursor argument of %s', (command, position) => {
  expect(cursorPosition(command)).toBe(position);
});
