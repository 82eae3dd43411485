import { closedAddress } from '@switchmaster/test-support/closed-port';
import { warningsOf } from '@switchmaster/test-support/warnings';
import { expect, test } from 'vitest';
import { createSentinelSet } from '../index.ts';
import { resolverNames } from '../options/names.ts';
import type { Deployment } from '../options/types.ts';
import { createResolver } from '../resolver/resolver.ts';
import { warnOfResolverOptions } from './misplaced-options.ts';

const url = 'redis+sentinel://s1/mymaster';

function check(...args: Parameters<typeof warnOfResolverOptions>): string[] {
  return warningsOf(() => warnOfResolverOptions(...args));
}

test.each(resolverNames)('`%s` causes one warning, which does not show the value', (name) => {
  const placement = { fix: (): string => 'Move it.' };
  expect(check({ [name]: 'secret', db: 1 }, url, placement)).toEqual([
    `\`${name}\` is ignored among the client's options, because it is an option of the resolver. Move it.`,
  ]);
  expect(check({ [name]: 'other' }, url, placement)).toEqual([]);
});

test.each<[string, object, Deployment]>([
  ['is unset', { switchOn: undefined, node: null, url: '' }, url],
  ['is an option of the client', { db: 1 }, url],
  ['is the URL, or its name', { url, name: 'mymaster' }, url],
  ['is the default', { switchOn: 'announcement', hold: {}, guard: false, pingIntervalMs: 500 }, url],
  ['is equal', { sentinels: ['s1'], hold: false }, { name: 'm', sentinels: ['s1'], hold: false }],
  ['is part of a group', { node: { password: 'a' } }, { url, node: { password: 'a', tls: true } }],
  ['is equal, and invalid', { hold: 5 }, { url, hold: 5 as never }],
])('there is no warning if the value %s', (_, options, deployment) => {
  expect(check(options, deployment, { fix: () => 'This is unexpected.' })).toEqual([]);
});

test.each([
  ['node', { password: 'b' }, { password: 'a' }],
  ['switchOn', 'announcement', 'promotion'],
  ['hold', {}, false],
])('`%s`: %j is not in effect if the resolver has %j', (name, value, inResolver) => {
  expect(check({ [name]: value }, { url, [name]: inResolver })).toEqual([
    expect.stringContaining('Move it to the first argument'),
  ]);
});

test('a resolver is compared by the options with which it was created', async () => {
  const options = { name: 'mymaster', sentinels: [closedAddress], switchOn: 'promotion' } as const;
  await using resolver = createResolver(options);
  expect(check({ ...options, onMinority: 'hold' }, resolver)).toEqual([
    expect.stringMatching(/^`onMinority` .*Move it to createResolver\(\)/),
  ]);
});

test('the advice names a place that accepts the option', async () => {
  await using sentinels = createSentinelSet({ sentinels: [closedAddress] });
  expect(check({ pingIntervalMs: 700, url }, { name: 'mymaster', sentinels })).toEqual([
    expect.stringContaining('Move it to createSentinelSet()'),
    expect.stringContaining('Remove it'),
  ]);
});
