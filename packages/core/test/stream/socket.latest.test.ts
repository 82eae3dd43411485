import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { createResolver } from '../../src/index.ts';
import { deadAddress } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

test('a failover stream has every public member of net.Socket. If not, add it to SocketLike', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [await deadAddress()] });
  const { stream } = rawClient(resolver);
  const members = Object.getOwnPropertyNames(Socket.prototype).filter((name) => !name.startsWith('_'));
  expect(members.filter((name) => !(name in stream))).toEqual([]);
});
