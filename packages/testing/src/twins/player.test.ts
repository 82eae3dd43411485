import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../cluster/start-cluster.ts';
import { ofAddress } from './clients/resp.ts';
import { Pauses } from './pauses.ts';
import { Player } from './player.ts';
import type { Program } from './program.ts';
import type { TwinClient } from './types.ts';

const program: Program = {
  steps: [
    {
      kind: 'together',
      how: 'at once',
      all: [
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
  return { server, other, isSteady: true, connect: () => ofAddress(master) };
}

/** Rejects `SET`, whether it was run or not, and gives `answer` for `INCR`. */
function faulty(client: TwinClient, isRun: boolean, answer: number): TwinClient {
  return {
    ...client,
    command: async (...words) => {
      if (words[0] !== 'SET' || isRun) await client.command(...words);
      if (words[0] === 'SET') throw new Error('the connection was lost');
      return answer;
    },
  };
}

test('an answer behind a command in doubt may differ only as that command explains', async () => {
  const [plain, other] = await Promise.all([side(), side()]);
  const stage = {
    ...{ plain, steady: plain.server, pauses: new Pauses(), mayLose: true },
    ...{ fault: async () => {}, truth: async () => other.server, onError: () => {} },
  };
  const isAccepted = async (isRun: boolean, answer: number): Promise<boolean> => {
    const tried = { ...other, connect: async () => faulty(await other.connect(), isRun, answer) };
    return (await new Player(program, { ...stage, tried }, `${isRun}${answer}`, 1).play()) === undefined;
  };
  expect(
    await Promise.all([isAccepted(true, 6), isAccepted(false, 1), isAccepted(true, 1), isAccepted(false, 2)]),
  ).toEqual([true, true, false, false]);
});
