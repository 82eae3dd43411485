import { closedAddress } from '@switchmaster/test-support/closed-port';
import { warningsOf } from '@switchmaster/test-support/warnings';
import { expect, test } from 'vitest';
import { createResolver, createSentinelSet } from '../../index.ts';
import { resolverNames } from '../names.ts';
import type { Deployment } from '../types.ts';
import { checkResolverOptions } from './resolver-options.ts';

const url = 'redis+sentinel://s1/mymaster';

function check(...args: Parameters<typeof checkResolverOptions>): string[] {
  return warningsOf(() => checkResolverOptions(...args));
}

test.each(resolverNames.filter((name) => name !== 'commandTimeoutMs'))(
  '`%s` causes one warning, which does not show the value',
  (name) => {
    const placement = { fix: (): string => 'Move it.' };
    expect(check({ [name]: 'secret', db: 1 }, url, placement)).toEqual([
      `\`${name}\` is ignored. It is an option of the resolver, not of the client. Move it.`,
    ]);
    expect(check({ [name]: 'other' }, url, placement)).toEqual([]);
  },
);

test("the advice for `commandTimeoutMs` names the client's own timeout", () => {
  expect(check({ commandTimeoutMs: 5 }, url)).toEqual([expect.stringContaining('`commandTimeout`')]);
});

test.each<[string, object, Deployment]>([
  ['is unset', { switchOn: undefined, node: null, url: '' }, url],
  ['is an option of the client', { db: 1 }, url],
  ['is the URL, or its name', { url, name: 'mymaster' }, url],
  [
    'is the default',
    { switchOn: 'announcement', hold: {}, guard: false, singleNode: false, pingIntervalMs: 500 },
    url,
  ],
  ['is equal', { sentinels: ['s1'], hold: false }, { name: 'm', sentinels: ['s1'], hold: false }],
  ['is part of a group', { node: { password: 'a' } }, { url, node: { password: 'a', tls: true } }],
  ['is equal, and invalid', { hold: 5 }, { url, hold: 5 as never }],
])('there is no warning if the value %s', (_, options, deployment) => {
  expect(check(options, deployment, { fix: () => 'This is unexpected.' })).toEqual([]);
});

test.each([
  ['node', { password: 'b' }, { password: 'a' }],
  ['node', { username: 'app', password: 'a' }, { password: 'a' }],
  ['node', { tls: true }, {}],
  ['node', { tls: { servername: 'a' } }, { tls: true }],
  ['node', { tls: { servername: 'a' } }, { tls: { servername: 'a', rejectUnauthorized: false } }],
  ['node', { credentials: (): object => ({}) }, {}],
  ['sentinel', { tls: {} }, {}],
  ['sentinel', { password: 'b' }, {}],
  ['switchOn', 'announcement', 'promotion'],
  ['hold', {}, false],
  ['onMinority', 'hold', undefined],
  ['guard', true, undefined],
  ['singleNode', true, undefined],
  ['prefer', (): never[] => [], undefined],
  ['mapAddress', { 'a:1': 'b:1' }, undefined],
])('`%s`: %j is refused if the resolver has %j', (name, value, inResolver) => {
  expect(() => check({ [name]: value }, { url, [name]: inResolver })).toThrow(
    new RegExp(`^\`${name}\` cannot be applied.*Move it to the first argument`),
  );
});

test.each(['rediss://r1', 'redis://:secret@r1', 'redis://r1/2'])('the URL %s is refused', (other) => {
  expect(() => check({ url: other }, url)).toThrow(/^`url` cannot be applied(?!.*secret)/);
});

test.each<[object, Deployment]>([
  [{ node: { password: 'a', tls: true } }, 'rediss+sentinel://:a@s1/mymaster'],
  [{ node: { password: 'a' }, password: 'a' }, url],
  [{ node: { tls: false, password: '', username: 'default' } }, url],
  [{ sentinel: { password: 'a' } }, 'redis://r1'],
  [{ url: 'redis://:a@r1/2', password: 'a', db: 2 }, url],
  [{ sentinel: true, node: 'r1', hold: false, switchOn: 'promotion' }, url],
])('%j asks for nothing that %j lacks', (options, deployment) => {
  expect(() => check(options, deployment, { fix: () => 'This is harmless.' })).not.toThrow();
});

test('a resolver is compared by the options with which it was created', async () => {
  const options = { name: 'mymaster', sentinels: [closedAddress], switchOn: 'promotion' } as const;
  await using resolver = createResolver(options);
  expect(check({ ...options, roleIntervalMs: 5 }, resolver)).toEqual([
    expect.stringMatching(/^`roleIntervalMs` .*Move it to createResolver\(\)/),
  ]);
});

test('the advice names a place that accepts the option', async () => {
  await using sentinels = createSentinelSet({ sentinels: [closedAddress] });
  expect(check({ pingIntervalMs: 700, url }, { name: 'mymaster', sentinels })).toEqual([
    expect.stringContaining('Move it to createSentinelSet()'),
    expect.stringContaining('Remove it'),
  ]);
});
