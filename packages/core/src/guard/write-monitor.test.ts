import { expect, it } from 'vitest';
import { parseReplication, type Replication } from '../topology/replies/replication.ts';
import { writeBetween } from './write-monitor.ts';

function poll(
  offset: number,
  { id = 'a', changes = 1, savedAt = 10, saves = 1, saving = 0 } = {},
): Replication {
  const lines = [
    `master_replid:${id}`,
    `master_repl_offset:${offset}`,
    `rdb_changes_since_last_save:${changes}`,
    `rdb_last_save_time:${savedAt}`,
    `rdb_saves:${saves}`,
    `rdb_bgsave_in_progress:${saving}`,
  ];
  return parseReplication(lines.join('\r\n'));
}

it.each([
  ['only messages after an unsaved write', 200, {}],
  ['only messages and the start of a snapshot', undefined, { saves: 2, saving: 1 }],
  ['a write', 200, { changes: 2 }],
  ['a write and the start of a snapshot', 101, { changes: 2, saves: 2, saving: 1 }],
  ['a complete snapshot', undefined, { changes: 0, savedAt: 11, saves: 2 }],
  ['a snapshot and then a write', 200, { savedAt: 11, saves: 2 }],
  ['a write between two snapshots', 100, { savedAt: 11, saves: 3, saving: 1 }],
  ['a restart and a write', undefined, { id: 'b', changes: 2, savedAt: 11 }],
])('with %s between the offsets 100 and 200, a snapshot must reach %s', (_, offset, fields) => {
  expect(writeBetween(poll(100), poll(200, fields))?.offset).toBe(offset);
});

it('messages alone are not a write', () => {
  expect(writeBetween(poll(100, { changes: 0 }), poll(200, { changes: 0 }))).toBeUndefined();
});

it.each([
  ['unsaved changes', 200, {}],
  ['no changes', undefined, { changes: 0 }],
  ['changes that are being saved', undefined, { saving: 1 }],
])('if the first poll shows %s at offset 200, a snapshot must reach %s', (_, offset, fields) => {
  expect(writeBetween({}, poll(200, fields))?.offset).toBe(offset);
});
