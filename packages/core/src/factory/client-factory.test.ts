import { expect, test } from 'vitest';
import { createClientFactory } from './client-factory.ts';

test('options in place of the resolver are an invalid option', () => {
  expect(() => createClientFactory({ name: 'mymaster' } as never, { create() {}, close() {} })).toThrow(
    'createClientFactory() expects a resolver from createResolver(), got an object',
  );
});

test.each([undefined, null, {}])('the options %j lack `create`', (options) => {
  expect(() => createClientFactory({ follow() {} } as never, options as never)).toThrow(
    '`create`: expected a function, got undefined',
  );
});

test.each([
  ['durable', 'createFailoverStream()'],
  ['readReplicas', 'createFailoverStream()'],
  ['role', 'createFailoverStream()'],
  ['tls', '`node.tls`'],
  ['database', 'select the database in `create`'],
  ['maxPendng', 'did you mean `maxPending`?'],
])('the option `%s` is refused', (name, advice) => {
  const create = (): unknown =>
    createClientFactory({ follow() {} } as never, { create() {}, close() {}, [name]: true });
  expect(create).toThrow(`unknown option \`${name}\` in createClientFactory()`);
  expect(create).toThrow(advice);
});
