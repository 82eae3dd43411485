import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { blocksOf, type DocumentedServers, readPage } from './documented-servers.ts';

export interface ShellResult {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export type Shell = (commands: string, variables?: NodeJS.Dict<string>) => Promise<ShellResult>;

/** Runs commands in a folder with the operator's settings of production.md. `cli` is the path of the bundled CLI. */
export async function operatorShell({ localize }: DocumentedServers, cli: string): Promise<Shell> {
  const cwd = await mkdtemp(join(tmpdir(), 'switchmaster-operator-'));
  onTestFinished(() => rm(cwd, { recursive: true }));
  const [settings] = blocksOf(await readPage('production'), 'json');
  if (settings === undefined) throw new Error('production.md has no settings for the operator.');
  await writeFile(join(cwd, 'switchmaster.json'), localize(settings));

  return async (commands, variables) => {
    const script = `switchmaster() { "${process.execPath}" "${cli}" "$@"; }\n${localize(commands)}`;
    const env = { PATH: process.env['PATH'], ...variables };
    const shell = spawn('sh', ['-c', script], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
    const [stdout, stderr] = await Promise.all([
      text(shell.stdout),
      text(shell.stderr),
      once(shell, 'close'),
    ]);
    return { exitCode: shell.exitCode, stdout, stderr };
  };
}
