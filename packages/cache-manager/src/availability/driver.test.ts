import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

// NODE_DEBUG is read when a process starts.
const program = `
  import { Driver } from './driver.ts';
  import { initial } from './state.ts';
  const driver = new Driver(initial, { failures: 3, retryMs: 500, maxRetryMs: 500 }, () => {});
  for (const input of ['success', 'failure', 'hold', 'move', 'moved', 'recovered']) driver.dispatch(input);
`;

test('the debug log has each transition, with its input and its effects', { timeout: 60_000 }, async () => {
  const args = ['--conditions=@switchmaster/source', '--input-type=module', '--eval', program];
  const options = { cwd: import.meta.dirname, env: { ...process.env, NODE_DEBUG: 'switchmaster' } };
  const { stderr } = await promisify(execFile)(process.execPath, args, options);
  expect(stderr.match(/cache .*/g)).toEqual([
    'cache hold: serving -> held',
    'cache move: held -> recovering, recover, change-master',
    'cache moved: recovering -> recovering, recover',
    'cache recovered: recovering -> serving',
  ]);
});
