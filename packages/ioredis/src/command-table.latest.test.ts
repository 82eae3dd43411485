import { list } from '@ioredis/commands';
import { commandInfo } from '@switchmaster/core/internal';
import { expect, it } from 'vitest';

it("core's command table has every command. If not, run packages/core/scripts/generate-command-table.mjs", () => {
  expect(list.filter((name) => !commandInfo(name).isKnown)).toEqual([]);
});
