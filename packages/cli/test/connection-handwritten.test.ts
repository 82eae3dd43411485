import { type Cluster, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { assertNoLeaks } from './doctor-support.ts';
import { runProgram } from './program.ts';

assertNoLeaks();

let cluster: Cluster;
beforeAll(async () => {
  const passwords = { nodePassword: 'secret', sentinelPassword: 'secret' };
  cluster = await startCluster({ names: ['cache', 'queue'], replicas: 1, ...passwords });
});
afterAll(() => cluster.stop());

/** `%h` and `%p` stand for the host and port of the first sentinel. */
const run = (line: string, env: Record<string, string> = {}): ReturnType<typeof runProgram> => {
  const { host = '', port = 0 } = cluster.sentinels[0] ?? {};
  const fill = (text: string): string => text.replaceAll('%h', host).replaceAll('%p', String(port));
  const filled = Object.entries(env).map(([name, value]) => [name, fill(value)]);
  return runProgram(fill(line).split(' '), { env: Object.fromEntries(filled) as Record<string, string> });
};

describe('common ways to pass the connection', () => {
  it.each([
    ['-h %h -p %p -a secret -n queue', {}],
    ['-p %p -n queue', { REDISCLI_AUTH: 'secret' }],
    ['-u redis://:secret@%h:%p/0 -n queue', {}],
    ['-s redis://%h:%p -n queue -a secret', {}],
    [
      '--name queue',
      { REDIS_SENTINELS: '%h:%p', REDIS_PASSWORD: 'secret', REDIS_SENTINEL_PASSWORD: 'secret' },
    ],
  ])('doctor %s', async (flags, env) => {
    const { code, stdout, stderr } = await run(`doctor --fail-on never ${flags}`, env);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/^queue: Master \S+ accepts writes/);
  });

  it('reports a wrong password without printing it', async () => {
    const { code, stdout, stderr } = await run('doctor -h %h -p %p -a mistake');
    expect(stderr).toMatch(/wrong/);
    expect(stdout + stderr).not.toContain('mistake');
    expect(code).toBe(3);
  });
});

describe('without a name', () => {
  it('the doctor checks every master', async () => {
    const { stdout, code } = await run('doctor -h %h -p %p -a secret --fail-on never');
    expect(stdout).toMatch(/^All 2 masters accept writes\.\n\ncache: Master .*\nqueue: Master /);
    expect(code).toBe(0);
  });

  it('a command that changes something requires --name', async () => {
    const { stderr, code } = await run('switchover --yes -h %h -p %p -a secret');
    expect(stderr).toBe(
      'error: the sentinels monitor several masters. Pass --name with one of: cache, queue\n',
    );
    expect(code).toBe(2);
  });
});
