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

/** `%` stands for the first sentinel. */
const run = (line: string, env: Record<string, string> = {}): ReturnType<typeof runProgram> => {
  const { host = '', port = 0 } = cluster.sentinels[0] ?? {};
  const fill = (text: string): string => text.replaceAll('%h', host).replaceAll('%p', String(port));
  const filled = Object.entries(env).map(([name, value]) => [name, fill(value)]);
  return runProgram(fill(line).split(' '), { env: Object.fromEntries(filled) as Record<string, string> });
};

describe('what hands type', () => {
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
    expect(stdout).toMatch(/^queue: Writes go on at /);
  });

  it('a wrong password is called that', async () => {
    const { code, stderr } = await run('doctor -h %h -p %p -a mistake');
    expect(stderr).toMatch(/wrong/);
    expect(stderr).not.toContain('mistake');
    expect(code).toBe(3);
  });
});

describe('without a name', () => {
  it('the doctor looks at every master', async () => {
    const { stdout, code } = await run('doctor -h %h -p %p -a secret --fail-on never');
    expect(stdout).toMatch(
      /^Writes go on at all 2 masters\.\n\ncache: Writes go on at .*\nqueue: Writes go on at /,
    );
    expect(code).toBe(0);
  });

  it('whoever changes something has to say which one', async () => {
    const { stderr, code } = await run('switchover --yes -h %h -p %p -a secret');
    expect(stderr).toBe('error: say which master, with --name: cache, queue\n');
    expect(code).toBe(2);
  });
});
