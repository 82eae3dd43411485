import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../cluster/start-cluster.ts';
import { ofAddress } from './clients/resp.ts';
import { Scheduler } from './scheduler.ts';
import { ProgramRunner } from './program-runner.ts';
import type { Program } from './program.ts';
import type { DifferentialClient } from './types.ts';

const program: Program = {
  steps: [
    {
      kind: 'together',
      how: 'at once',
      commands: [
        ['SET', '@number', '5'],
        ['INCR', '@number'],
      ],
    },
  ],
  faultAt: 0,
};

async function side() {
  const cluster = await startCluster({ replicas: 0, sentinels: 1 });
  const master = await cluster.master();
  const [server, other] = await Promise.all([master.client(), ofAddress(master)]);
  onTestFinished(async () => {
    server.close();
    other.destroy();
    await cluster.stop();
  });
  return { server, other, isReference: true, connect: () => ofAddress(master) };
}

/** Rejects `SET`, after running it if `isRun`, and returns `reply` for `INCR`. */
function faulty(client: DifferentialClient, isRun: boolean, reply: number): DifferentialClient {
  return {
    ...client,
    command: async (...args) => {
      if (args[0] !== 'SET' || isRun) await client.command(...args);
      if (args[0] === 'SET') throw new Error('the connection was lost');
      return reply;
    },
  };
}

test('after a command with an unknown outcome, a reply may differ only as that command explains', async () => {
  const [plain, other] = await Promise.all([side(), side()]);
  const context = {
    ...{ plain, reference: plain.server, scheduler: new Scheduler(), mayLose: true },
    ...{ fault: async () => {}, currentMaster: async () => other.server, onError: () => {} },
  };
  const isAccepted = async (isRun: boolean, reply: number): Promise<boolean> => {
    const subject = { ...other, connect: async () => faulty(await other.connect(), isRun, reply) };
    return (
      (await new ProgramRunner(program, { ...context, subject }, `${isRun}${reply}`, 1).run()) === undefined
    );
  };
  expect(
    await Promise.all([isAccepted(true, 6), isAccepted(false, 1), isAccepted(true, 1), isAccepted(false, 2)]),
  ).toEqual([true, true, false, false]);
});
