// The master is a replica for several polls, and then recovers.
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { createResolver } from '../../src/index.ts';

const node = await startFakeNode();
const master = { host: node.host, port: node.port };
const sentinel = await startFakeSentinel({ master });
const resolver = createResolver({
  ...{ name: 'mymaster', sentinels: [sentinel], hold: false },
  ...{ roleIntervalMs: 20, connectTimeoutMs: 20_000, commandTimeoutMs: 20_000 },
});

async function waitForPolls(): Promise<void> {
  const polls = (): number => node.received.filter(({ text }) => text === 'ROLE').length;
  const before = polls();
  await eventually(() => polls() > before + 3);
}

await resolver.master();
node.demote(master);
await waitForPolls();
node.promote();
await waitForPolls();
await resolver.close();
await Promise.all([sentinel.close(), node.close()]);
