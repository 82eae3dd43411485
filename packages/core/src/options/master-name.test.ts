import { expect, it } from 'vitest';
import { parseResolverOptions, parseSetOptions } from './deployment.ts';
import { optionsFromEnv } from './environment.ts';

/** Matches the message of an option's error, unless it has the password. */
const refusal = /^(?!.*hunter2)`\w+`: expected/;

it.each([
  '/m,password=hunter2',
  '/m,password%3Dhunter2',
  '/m&sentinelPassword=hunter2',
  '#m,password=hunter2',
  '?sentinelMasterId=m#m,password=hunter2',
  '/m/1?db=0,password=hunter2',
])('a URL that ends with %s is refused without showing the password', (end) => {
  const sentinels = `redis+sentinel://s1${end}`;
  expect(() => parseResolverOptions(sentinels)).toThrow(refusal);
  expect(() => parseResolverOptions({ sentinels, name: 'm' })).toThrow(refusal);
  expect(() => parseSetOptions({ sentinels })).toThrow(refusal);
});

it.each(['m,password=hunter2', 'm, password=hunter2'])(
  'the name %s is refused without showing it',
  (name) => {
    expect(() => parseResolverOptions({ sentinels: 's1', name })).toThrow(refusal);
    expect(() => optionsFromEnv({ REDIS_SENTINELS: 's1', REDIS_MASTER_NAME: name })).toThrow(refusal);
  },
);
