import { clientOptionNames } from '@switchmaster/core/internal';
import { expect, onTestFinished, test } from 'vitest';
import { createGlideClient, type GlideOptions } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test.each(['db', 'database', 'databaseId'])('the advice for `%s` is `databaseId`', (name) => {
  expect(() => createGlideClient({ ...deployment, [name]: 3 })).toThrow(
    'createGlideClient({ … }, { databaseId })',
  );
});

test('the advice names only options that the client has', async () => {
  const options = { ...deployment, ...Object.fromEntries([...clientOptionNames].map((name) => [name, 1])) };
  const message = await Promise.resolve(options)
    .then(createGlideClient)
    .then(() => '', String);
  const advised = message.match(/(?<=\(\{ … \}, \{ )\w+(, \w+)*/g)?.flatMap((names) => names.split(', '));
  // prettier-ignore
  const expected: (keyof GlideOptions)[] = [
    'databaseId', 'clientName', 'lazyConnect', 'requestTimeout', 'readFrom',
    'durable', 'readReplicas', 'repeat',
  ];
  expect(new Set(advised)).toEqual(new Set(expected));
});

test('`node.tls` in the second argument is refused', () => {
  expect(() => createGlideClient('redis://127.0.0.1:1', { node: { tls: true } } as object)).toThrow(
    '`node` cannot be applied',
  );
});

test("with `role: 'replica'`, no command is sent to the master", async () => {
  const client = createGlideClient('redis://127.0.0.1:1', { role: 'replica' } as object);
  onTestFinished(() => client.close());
  await expect(client.set('key', 'value')).rejects.toThrow('set `readFrom` or `readReplicas`');
});

test('scopedConnection() is refused without waiting for a master', async () => {
  const client = createGlideClient('redis://127.0.0.1:1', { lazyConnect: true });
  onTestFinished(() => client.close());
  await expect(client.scopedConnection()).rejects.toMatchObject({
    code: 'INVALID_OPTION',
    message: expect.stringContaining('create another client') as unknown,
  });
});
