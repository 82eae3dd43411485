import { createRequire } from 'node:module';
import { createResolver } from '@switchmaster/core';
import { loadRenamed } from '@switchmaster/test-support/renamed-library';
import { startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { expect, test, vi } from 'vitest';
import { createFailoverClient, createFailoverPool } from './create-client.ts';
import type { Library } from './library.ts';
import { privateMembers } from './private-members.ts';
import { createFailoverSentinel } from './sentinel/create-sentinel.ts';

const entry = createRequire(import.meta.url).resolve('@redis/client');

/** The errors and warnings from creating two clients, two pools and two sentinel objects. */
async function startupMessages(library: Library): Promise<string[][]> {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const creators: ((library: Library) => unknown)[] = [
    (copy) => createFailoverClient(copy, resolver),
    (copy) => createFailoverPool(copy, resolver),
    (copy) => createFailoverSentinel(copy, { name: 'mymaster', sentinelRootNodes: [sentinel] }),
  ];
  return creators.map((create) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const copy = { ...library };
    try {
      for (let i = 0; i < 2; i++) create(copy);
      return warn.mock.calls.map(([message]) => `warning: ${String(message)}`);
    } catch (error) {
      return [`error: ${String(error)}`];
    }
  });
}

test('the supported versions have all private members', async () => {
  for (const library of [redis, redis5]) expect(await startupMessages(library)).toEqual([[], [], []]);
});

test.each(Object.entries(privateMembers).flatMap(([owner, names]) => names.map((name) => [owner, name])))(
  '%s: a renamed %s is reported once, at startup',
  async (owner, name) => {
    const pattern = new RegExp(String.raw`(?<!/)\b${name}\b`, 'g');
    const library = loadRenamed(entry, /dist\/lib\/(?!commands\/)/, pattern) as Library;
    const kind = owner.includes('Since') ? 'warning' : 'error';
    const message = [expect.stringMatching(`^${kind}: .* has no \`${name}\``)];
    const ofClient = name === '_execute' ? [] : message;
    expect(await startupMessages(library)).toEqual([ofClient, ofClient, message]);
  },
);
