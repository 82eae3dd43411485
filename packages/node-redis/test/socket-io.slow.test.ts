import { pathToFileURL } from 'node:url';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { ChildApp } from '@switchmaster/test-support/child-app';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import type { Report } from './programs/socket-io-server.ts';

const program = pathToFileURL(await bundleProgram('packages/node-redis/test/programs/socket-io-server.ts'));

const ask = async (app: ChildApp, message = 'report'): Promise<Report> =>
  (await app.request(message)) as Report;

/** Returns `false` if the machine was so busy that the subscriber came later than the delay covers. */
async function checkFailover(): Promise<boolean> {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  const options = {
    name: cluster.name,
    sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })),
  };
  const sender = new ChildApp(program, options, [], { DIAL_DELAY_MS: '0', NODE_DEBUG: 'switchmaster' });
  const receiver = new ChildApp(program, options, [], { DIAL_DELAY_MS: '50' });
  expect(await Promise.all([sender.nextMessage(), receiver.nextMessage()])).toEqual(['ready', 'ready']);
  await ask(sender, 'start');
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  for (const app of [sender, receiver])
    await eventually(async () => expect(await ask(app)).toHaveProperty('resubscribedAt'));
  const { sent, movedAt = 0 } = await ask(sender, 'stop');
  const { resubscribedAt = 0 } = await ask(receiver);
  if (resubscribedAt - movedAt > 200) return false;
  const all = Array.from({ length: sent }, (_, id) => id);
  await eventually(async () => expect((await ask(receiver)).received).toEqual(all));
  for (const app of [sender, receiver]) app.send('exit');
  const [log] = await Promise.all([sender.end(), receiver.end()]);
  expect(log).toContain(
    `move ${cluster.name} from ${old.host}:${old.port} to ${master.host}:${master.port}: `,
  );
  return true;
}

test('@socket.io/redis-adapter: another process gets each message of a planned failover once, in order', async () => {
  let isChecked = false;
  for (let attempt = 0; attempt < 5 && !isChecked; attempt++) isChecked = await checkFailover();
  expect(isChecked).toBe(true);
});
