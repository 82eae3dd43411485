import { clientOptionNames } from '@switchmaster/core/internal';
import { expect, test } from 'vitest';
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
    'databaseId', 'clientName', 'lazyConnect', 'requestTimeout', 'protocol', 'readFrom', 'masterTimeoutMs',
    'durable', 'readReplicas', 'repeat',
  ];
  expect(new Set(advised)).toEqual(new Set(expected));
});

test.each([
  ['RESP', '`protocol`, which takes a `ProtocolVersion`'],
  ['commandTimeout', '`requestTimeout`, but `masterTimeoutMs`'],
])('the advice for `%s` says how the equivalent differs', (name, advice) => {
  expect(() => createGlideClient({ ...deployment, [name]: 2 })).toThrow(advice);
});

test.each([
  [{ role: 'replica' }, 'set `readFrom` or `readReplicas`'],
  [{ node: { tls: true } }, '`node` cannot be applied'],
])('%j in the second argument is refused', (options, message) => {
  expect(() => createGlideClient('redis://127.0.0.1:1', options as object)).toThrow(message);
});
