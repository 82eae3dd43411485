import { expect, test } from 'vitest';
import type { Resolver } from '../resolver/types.ts';
import { parseStreamOptions } from './options.ts';

test("a stream's error offers no option for adapters, and says where a resolver option belongs", () => {
  const resolver = { connect() {} } as unknown as Resolver;
  const parse = (options: object): unknown => parseStreamOptions(resolver, options, undefined);
  expect(() => parse({ reconect: true, failFast: true })).toThrow(
    /^unknown option `reconect` .*did you mean `reconnect`.*valid options: role, .*, credentials$/,
  );
  expect(() => parse({ switchOn: 'announcement' })).toThrow('use createResolver({ switchOn })');
  expect(parse({ failFast: true })).toMatchObject({ failFast: true });
});
