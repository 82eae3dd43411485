import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';

/** The names that an entry point exports, including types. */
async function exportsOf(entry: string): Promise<string> {
  const source = await readFile(new URL(`../src/${entry}.ts`, import.meta.url), 'utf8');
  const lists = [...source.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(
    ([, list = '']) => list.match(/\w+(?=\s*(,|$))/g) ?? [],
  );
  const declared = source.match(/(?<=^export (?:function|interface|type|class|const) )\w+/gm) ?? [];
  return [...new Set([...lists, ...declared])].toSorted().join(' ');
}

test('the export lists change only on purpose', async () => {
  const entries = [
    'index',
    'ioredis/index',
    'node-redis/index',
    'terminus/index',
    'microservices/index',
    'testing/index',
  ];
  const lists = await Promise.all(entries.map(async (entry) => `${entry}: ${await exportsOf(entry)}`));
  expect(lists).toMatchInlineSnapshot(`
    [
      "index: ClientDriver ClientRecipe EventSink InjectDecorator InjectRedis InjectResolver OfConnection RedisReference Startup SwitchmasterConnectionOptions SwitchmasterEvents SwitchmasterExtras SwitchmasterModule SwitchmasterModuleAsyncOptions SwitchmasterModuleOptions SwitchmasterOptions SwitchmasterOptionsAnywhere SwitchmasterOptionsFactory SwitchmasterService getRedisToken getResolverToken",
      "ioredis/index: ClientDriver ioredis",
      "node-redis/index: ClientDriver nodeRedis nodeRedisPool",
      "terminus/index: PingCheckOptions SwitchmasterHealthIndicator SwitchmasterHealthModule",
      "microservices/index: SentinelClient SentinelServer SentinelTransport SentinelTransportOptions sentinelTransport",
      "testing/index: FakeResolver FakeResolverOptions Replacement SwitchmasterTestingModule SwitchmasterTestingOptions replaceRedis",
    ]
  `);
});
