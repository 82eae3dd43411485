import { startCluster, until } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { parseSetOptions } from '../../src/options/deployment.ts';
import { SentinelLinks } from '../../src/sentinels/sentinel-set.ts';

function denialsOf(links: SentinelLinks, name: string): string[] {
  const commands: string[] = [];
  links.join({
    name,
    observe: (one) => void (one.type === 'restriction' && commands.push(one.restriction.command)),
    fail: () => {},
  });
  return commands;
}

test('a sentinel set keeps one denial per command for later listeners', async () => {
  const sentinelUsers = ['user app on >secret allchannels +ping +sentinel|get-master-addr-by-name'];
  await using cluster = await startCluster({ replicas: 0, sentinels: 2, sentinelUsers });
  const sentinel = { username: 'app', password: 'secret' };
  await using links = new SentinelLinks(parseSetOptions({ sentinels: cluster.sentinels, sentinel }));
  const denials = denialsOf(links, cluster.name);
  // Each sentinel denies the same commands.
  await until(() => new Set(denials).size > 1 && denials.length > new Set(denials).size);
  expect(denialsOf(links, cluster.name)).toEqual([...new Set(denials)]);
});
