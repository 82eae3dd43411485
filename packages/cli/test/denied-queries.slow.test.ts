import { type InstanceFields, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, it, vi } from 'vitest';
import { Feed } from '../src/commands/watch/feed.ts';
import { assertNoLeaks, longTimeoutFlag } from './doctor-support.ts';
import { runProgram } from './program.ts';

assertNoLeaks();

const denied = '-NOPERM no permissions\r\n';

/** Three sentinels, of which the command line names the first. */
async function startFakes() {
  const master = await startFakeNode();
  const replica = await startFakeNode({ role: 'replica', master });
  master.replicas = [replica];
  const sentinels = await Promise.all(
    [1, 2, 3].map(() => startFakeSentinel({ master, replicas: [replica], quorum: 2 })),
  );
  for (const one of sentinels) {
    one.others = sentinels.filter((other) => other !== one);
    one.reply('sentinel set', '+OK\r\n');
  }
  const flags = ['--name', 'mymaster', '--sentinel', `127.0.0.1:${sentinels[0]?.port}`];
  return {
    ...{ master, replica, sentinels },
    run: (command: string, timeoutFlag = longTimeoutFlag) =>
      runProgram([...command.split(' '), ...flags, timeoutFlag]),
    deny: (subcommand: string, count = 3) =>
      sentinels.slice(-count).forEach((one) => one.reply(`sentinel ${subcommand}`, denied)),
    async [Symbol.asyncDispose]() {
      for (const one of [...sentinels, replica, master]) await one.close();
    },
  };
}

it.each([
  ['pause', 'sentinels', 3, 1],
  ['pause', 'get-master-addr-by-name', 2, 1],
  ['pause', 'get-master-addr-by-name', 1, 0],
  ['pause', 'master', 3, 1],
  ['pause', 'master', 1, 0],
  ['resume', 'sentinels', 3, 1],
  ['resume', 'master', 3, 1],
  ['resume', 'master', 1, 0],
  ['repair --yes', 'master', 3, 1],
  ['repair --yes', 'sentinels', 3, 0],
])(
  '%s, with SENTINEL %s denied by %i sentinels, says so and exits with %i',
  async (command, subcommand, count, expected) => {
    await using fakes = await startFakes();
    fakes.deny(subcommand, count);
    const { code, stdout, stderr } = await fakes.run(command);
    expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toContain(`${subcommand.toUpperCase()} is denied`);
    expect(code).toBe(expected);
  },
);

it.each(['pause', 'resume'])(
  '%s does not need SENTINEL SENTINELS if all sentinels are named',
  async (command) => {
    await using fakes = await startFakes();
    fakes.deny('sentinels');
    const all = fakes.sentinels.map(({ port }) => `127.0.0.1:${port}`).join();
    expect(await fakes.run(`${command} --sentinel ${all}`)).toMatchObject({ code: 0 });
  },
);

it('resume needs a majority of all sentinels, also of those that it cannot discover', async () => {
  await using fakes = await startFakes();
  for (const one of fakes.sentinels) one.group('mymaster').quorum = 1;
  fakes.deny('sentinels');
  const { code, stdout } = await fakes.run('resume --json');
  expect([code, stdout]).toEqual([1, expect.stringContaining('a failover needs 2 sentinels')]);
});

it('repair fails if it ends a pause on too few sentinels', async () => {
  await using fakes = await startFakes();
  for (const one of fakes.sentinels) one.group('mymaster').fields = { 'down-after-milliseconds': 1_800_500 };
  for (const one of fakes.sentinels.slice(1)) await one.close();
  const { code, stdout } = await fakes.run('repair --yes --json');
  expect([code, stdout]).toEqual([1, expect.stringContaining('a failover needs 2 sentinels')]);
});

it.each<[InstanceFields, number, string]>([
  [{}, 0, 'could not be checked'],
  [{ 'role-reported': 'master' }, 1, 'is a second master'],
  [{ 'slave-priority': 1_000_100 }, 1, 'has a temporary'],
  [{ 'role-reported': 'master', flags: 'slave,s_down' }, 0, 'repaired'],
])(
  'repair, with an unreachable node that is listed with %j, exits with %i',
  async (fields, expected, text) => {
    await using fakes = await startFakes();
    const { host, port } = fakes.replica;
    for (const one of fakes.sentinels) one.replicas = [{ host, port, fields }];
    await fakes.replica.close();
    const { code, stdout, stderr } = await fakes.run('repair --yes --json');
    expect([code, stdout + stderr]).toEqual([expected, expect.stringContaining(text)]);
  },
);

it('repair without SENTINEL REPLICAS succeeds only if the master lists every replica', async () => {
  await using fakes = await startFakes();
  fakes.deny('replicas');
  const { code, stdout, stderr } = await fakes.run('repair --yes');
  expect([code, stdout]).toEqual([0, expect.stringContaining('Repaired: there is one master.')]);
  expect(stderr).toContain('the replicas could not be checked');
  fakes.master.replicas = [];
  expect(await fakes.run('repair --yes')).toMatchObject({ code: 1 });
});

it('repair fails without INFO, because it cannot tell whether the master accepts writes', async () => {
  await using fakes = await startFakes();
  fakes.master.reply('info', denied);
  const { code, stdout } = await fakes.run('repair --yes --json');
  expect([code, stdout]).toEqual([1, expect.stringContaining('It is unknown whether writes work')]);
});

it('repair checks again for a switchover if that query gets no reply', async () => {
  await using fakes = await startFakes();
  let queries = 0;
  fakes.master.reply('client list', () => {
    // The first query belongs to the snapshot.
    if (++queries === 2) fakes.master.dropConnections();
    return denied;
  });
  const { code, stderr } = await fakes.run('repair --yes');
  expect([code, stderr]).toEqual([0, expect.stringContaining('unknown whether a switchover is running')]);
});

/** Makes the wait for the master time out after `step`. A short `--timeout-ms` would apply to every query too. */
function timeOutAfter(step: (feed: Feed) => Promise<unknown>) {
  return vi.spyOn(Feed.prototype, 'ready').mockImplementation(async function (this: Feed) {
    await step(this);
    throw new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  });
}

it('watch --once fails if only the sentinels reach the master', async () => {
  await using fakes = await startFakes();
  await fakes.master.close();
  const { code, stdout } = await fakes.run('watch --once', '--timeout-ms=5000');
  expect([code, stdout]).toEqual([1, expect.stringContaining('It is unknown whether writes work')]);
});

it('watch --once fails without INFO, as repair does', async () => {
  await using fakes = await startFakes();
  fakes.master.reply('info', denied);
  const { code, stdout } = await fakes.run('watch --once');
  expect([code, stdout]).toEqual([1, expect.stringContaining('It is unknown whether writes work')]);
});

it('watch --once succeeds if only the health check finds the master', async () => {
  await using fakes = await startFakes();
  using ready = timeOutAfter((feed) => feed[Symbol.asyncDispose]());
  expect(await fakes.run('watch --once')).toMatchObject({ code: 0 });
  expect(ready).toHaveBeenCalledOnce();
});
