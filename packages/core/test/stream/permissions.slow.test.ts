import { expectWarnings } from '@switchmaster/test-support/warnings';
import { startCluster, Writer, type Cluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createResolver, type Resolver } from '../../src/index.ts';
import { aclRulesOf } from '../support/permissions.ts';
import { followFailover, within } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

const documented = aclRulesOf('sentinel');
const required = '+sentinel|get-master-addr-by-name';
const forEvents = ['+subscribe', '&+*', '&-*'];
/** Only a process that starts or stalls during a failover loses writes without these. */
const forStart = new Set(['+sentinel|master', '+sentinel|replicas']);
const others = documented.filter((rule) => /^[+&]/.test(rule) && ![required, ...forEvents].includes(rule));

function startWithout(missing: string): Promise<Cluster> {
  const rules = documented.filter((rule) => rule !== missing).join(' ');
  return startCluster({ replicas: 1, downAfterMs: 60_000, sentinelUsers: [`user app ${rules}`] });
}

function resolverOf({ name, sentinels }: Cluster): Resolver {
  const sentinel = { username: 'app', password: 'secret' };
  return createResolver({ name, sentinels, sentinel, connectTimeoutMs: 5000, commandTimeoutMs: 5000 });
}

/** Writes before, during and after a planned failover, and returns the number of lost writes. */
async function lossWithout(missing: string): Promise<number> {
  await using cluster = await startWithout(missing);
  await using resolver = resolverOf(cluster);
  const { send } = rawClient(resolver);
  const writer = new Writer({
    set: async (key, value) => expect(await send(`SET ${key} ${value}`)).toBe('+OK'),
    perSecond: 100,
  });
  writer.start();
  try {
    await writer.more(20);
    await followFailover(cluster, resolver);
    await writer.more(20);
  } finally {
    await writer.stop();
  }
  const master = await cluster.settled();
  const { lost } = await writer.check(async (keys) => (await master.command('MGET', ...keys)) as string[]);
  return lost;
}

test.each(others)('without `%s`, a planned failover loses nothing', async (rule) => {
  const who = rule === '+sentinel|master' ? 'a process that starts or stalls' : 'a client that starts';
  expectWarnings(...(forStart.has(rule) ? [new RegExp(`can lose writes.*${who}`)] : []));
  expect(await lossWithout(rule)).toBe(0);
});

// oxlint-disable-next-line vitest/expect-expect -- expectWarnings() asserts
test.each(forEvents)('without `%s`, a planned failover is followed, with one warning', async (rule) => {
  expectWarnings(new RegExp(`can lose writes.*Grant \`[^\`]*${rule.replaceAll(/[+*]/g, '\\$&')}`));
  await lossWithout(rule);
});

test(`without \`${required}\`, the error names the rule`, async () => {
  await using cluster = await startWithout(required);
  await using resolver = resolverOf(cluster);
  await expect(resolver.master(within(20_000))).rejects.toThrow(`Grant \`${required}\``);
});
