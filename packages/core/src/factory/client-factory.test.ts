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
