import { execFile } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { promisify } from 'node:util';
import { serverBinary } from '@switchmaster/testing';

/** Runs the shell commands in a report, and returns their output. */
export async function paste(report: string, env: Record<string, string> = {}, cwd = '/'): Promise<string> {
  const lines = report
    .split('\n')
    .filter((line) => /^ +(if \[|for at in |.*redis-cli |done$|fi$)/.test(line));
  const fallback = 'command -v redis-cli >/dev/null || redis-cli() { valkey-cli "$@"; }';
  const PATH = [process.env['PATH'], dirname(serverBinary())].join(delimiter);
  const options = { cwd, env: { PATH, ...env }, timeout: 20_000 };
  const { stdout, stderr } = await promisify(execFile)(
    'bash',
    ['--norc', '-c', [fallback, ...lines].join('\n')],
    options,
  );
  return stdout + stderr;
}
