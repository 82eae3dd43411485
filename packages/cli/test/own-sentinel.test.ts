import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { longTimeoutFlag } from './doctor-support.ts';
import { cli } from './switchover-support.ts';

it("if the other sentinels of a sentinel.conf are down, the error leads to the file's own", async () => {
  await using master = await startFakeNode();
  await using own = await startFakeSentinel({ master, host: '127.0.0.1', password: 'secret' });
  const folder = await mkdtemp(join(tmpdir(), 'own-sentinel-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'sentinel.conf');
  const lines = [
    `port ${own.port}`,
    'requirepass secret',
    'sentinel announce-port 1',
    `sentinel monitor mymaster ${master.host} ${master.port} 2`,
    `sentinel known-sentinel mymaster ${closedAddress.replace(':', ' ')} id`,
  ];
  await writeFile(file, lines.join('\n'));
  const doctor = async (...flags: string[]): Promise<string> => {
    const { stdout, stderr } = await cli(['doctor', '--config', file, longTimeoutFlag, ...flags]);
    return `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
  };
  const suggested = ['-h', '127.0.0.1', '-p', String(own.port)];

  expect(await doctor()).toContain(suggested.join(' '));
  expect(own.received).toEqual([]);
  expect(await doctor('--sentinel', closedAddress)).not.toContain('own sentinel');
  // The file's password still applies.
  expect(await doctor(...suggested)).toContain(`${master.host}:${master.port}`);
});
