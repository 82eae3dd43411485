import { createServers } from '@switchmaster/core/internal/cli';
import { expect, test } from 'vitest';
import { applyFix } from '../src/commands/repair/apply.ts';
import { runRules } from '../src/diagnosis/run-rules.ts';
import { brokenSnapshots } from './broken-snapshots.ts';
import { healthySnapshot, nodes } from './healthy-snapshot.ts';

const name = `it's`;

test("the master's name is quoted in every command that a finding shows", () => {
  const commands = brokenSnapshots
    .map(([, change]) => healthySnapshot({ ...change, name }))
    .map((snapshot) => ({
      ...snapshot,
      nodes: snapshot.nodes.map((node) => ({ ...node, allowsAnonymous: false })),
    }))
    .flatMap((snapshot) => runRules(snapshot))
    .flatMap(({ todo }) => todo.match(/SENTINEL [A-Z-]+ "?it's\S*( auth-pass <password>)?/g) ?? []);
  expect(commands).toContain(`SENTINEL SET "it's" auth-pass <password>`);
  expect(commands.filter((command) => !command.includes(`"it's"`))).toEqual([]);
});

test("a user's name is quoted", () => {
  const user = { isEnabled: true, passwords: new Set(['hash']), permissions: new Set<string>() };
  const snapshot = healthySnapshot(
    nodes({ '10.0.0.1': { clientUsers: [name], users: new Map([[name, user]]) } }),
  );
  expect(runRules(snapshot).map(({ todo }) => todo)).toEqual([
    expect.stringContaining(`ACL SETUSER "it's" reset`),
  ]);
});

test("repair quotes the master's name", async () => {
  const at = { host: '127.0.0.1', port: 1 };
  const fix = { kind: 'down-after', at, current: 20_001, original: undefined } as const;
  await expect(applyFix(createServers({ name, sentinels: [at] }), name, fix)).rejects.toThrow(
    `SENTINEL SET "it's" down-after-milliseconds`,
  );
});
