import { spawnSync } from 'node:child_process';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { expect, test } from 'vitest';

const program = await bundleProgram('packages/nestjs/test/programs/rejections.ts');

function run(args: string, flags: readonly string[] = [], NODE_OPTIONS = ''): object {
  const options = { encoding: 'utf8', env: { ...process.env, NODE_OPTIONS } } as const;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...flags, program, ...args.split(' ')],
    options,
  );
  return { status, stdout, errors: stderr.match(/(?<=^|Warning: )\w*(Error|Rejection): .*/gm) };
}

test.each(['closed', 'closed exit'])('%s: the hooks finish, and the process fails with the error', (args) => {
  expect(run(args)).toEqual({
    status: 1,
    stdout: 'hooks finished\n',
    errors: ['Error: Connection is closed.'],
  });
});

test('the process ends if the shutdown never finishes', () => {
  expect(run('closed skipped')).toMatchObject({
    status: 1,
    stdout: expect.not.stringContaining('still running') as unknown,
  });
});

test.each([
  'unrelated',
  'string',
  'unrelated catch',
  'string catch',
  'unrelated listener',
  'closed listener',
  'closed job',
])('%s: the process behaves as without the module', (args) => {
  expect(run(args)).toEqual(run(`${args} plain`));
});

test.each(['strict', 'warn', 'warn-with-error-code', 'none'])('the mode %s is left alone', (mode) => {
  const flag = `--unhandled-rejections=${mode}`;
  const plain = run('unrelated closed catch plain', [flag]);
  expect(run('unrelated closed catch', [], flag)).toEqual(plain);
  expect(run('unrelated closed catch', flag.split('='), '--unhandled-rejections=throw')).toEqual(plain);
});
