import { Keyv } from 'keyv';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import { describe, expect, it } from 'vitest';
import { isKeyv6, secondCopies } from '../../test/keyvs.ts';
import { createScriptedStore, ScriptedClient } from '../../test/scripted-store.ts';
import { autoDisconnect } from '../../test/single-master.ts';
import { createStore } from '../cache-manager/create-store.ts';
import type { StoreOptions } from '../options/options.ts';

const versions = {
  'Keyv 5': Keyv5 as unknown as typeof Keyv,
  'a second copy of Keyv 5': secondCopies[5],
  'Keyv 6': Keyv6,
  'a second copy of Keyv 6': secondCopies[6],
};

/** Creates a Keyv for each namespace on one store. Returns the key that the first one writes, or the error. */
async function keyOf(
  Class: typeof Keyv,
  options: StoreOptions,
  namespaces: (string | undefined)[],
): Promise<string> {
  const [store, client] = await createScriptedStore({ layout: 'keyv', ...options });
  client.data.clear();
  try {
    const keyvs = namespaces.map((namespace) => new Class({ store, ...(namespace && { namespace }) }));
    await keyvs[0]?.set('k', 'value');
    return [...client.data.keys()].join();
  } catch (error) {
    return (error as Error).message;
  }
}

describe.each(Object.entries(versions))('under %s', (version, Class) => {
  const addsPrefix = version.endsWith('5');

  it.each<[StoreOptions, (string | undefined)[], ofKeyv5: string, ofKeyv6: string]>([
    [{}, [undefined], 'keyv::keyv:k', 'cache::k'],
    [{}, ['a'], 'a::a:k', 'a::k'],
    [{}, ['a', 'a'], 'a::a:k', 'a::k'],
    [{ namespace: 'a' }, ['a'], 'a::a:k', 'a::k'],
    [{ namespace: 'a' }, [undefined], 'a::keyv:k', 'a::k'],
    [{ namespace: 'a' }, [undefined, undefined], 'a::keyv:k', 'a::k'],
  ])('a store with %j and Keyvs with %j stores its values', async (options, namespaces, ofKeyv5, ofKeyv6) => {
    expect(await keyOf(Class, options, namespaces)).toBe(addsPrefix ? ofKeyv5 : ofKeyv6);
  });

  it.each<[StoreOptions, (string | undefined)[], RegExp]>([
    [{ namespace: 'a' }, ['b'], /has the namespace 'b', but its store has 'a'/],
    [{ namespace: 'a' }, [undefined, 'b'], /namespace 'b'/],
    [{}, ['a', 'b'], /namespace 'b' cannot use .* namespace 'a'.*its own store/],
  ])('a store with %j and Keyvs with %j throws', async (options, namespaces, message) => {
    expect(await keyOf(Class, options, namespaces)).toMatch(message);
  });

  it.each([undefined, 'b'])(
    'a Keyv may replace its default, as in Cacheable, on a store with %s',
    async (namespace) => {
      const [store, client] = await createScriptedStore({ layout: 'keyv', namespace });
      await Object.assign(new Class({ store }), { namespace: 'b' }).set('k', 'value');
      expect([...client.data.keys()]).toContain(addsPrefix ? 'b::b:k' : 'b::k');
    },
  );
});

it.each([Keyv, secondCopies[6]])(
  'a second Keyv cannot replace the default of the first (%#)',
  async (Class) => {
    expect(await keyOf(Class, {}, [undefined, 'b'])).toMatch('its own store');
  },
);

it('a Keyv may change its namespace, unless it shares its store', async () => {
  const client = new ScriptedClient();
  const keyv = autoDisconnect(createStore({ client, namespace: 'a' }));
  keyv.namespace = 'b';
  await keyv.set('k', 'value');
  expect([...client.data.keys()]).toContain('b::k');
  const second = new Keyv({ store: keyv.store as unknown, namespace: 'b' });
  expect(() => (second.namespace = 'c')).toThrow('its own store');
});

// Keyv 6 has no such option.
it.skipIf(isKeyv6).each([true, false])(
  'a second Keyv 5 cannot differ from throwOnErrors %s',
  async (throwOnErrors) => {
    const [store, client] = await createScriptedStore();
    const first = new Keyv5({ store, throwOnErrors }).on('error', () => {});
    expect(() => new Keyv5({ store, throwOnErrors })).not.toThrow();
    expect(() => new Keyv5({ store, throwOnErrors: !throwOnErrors })).toThrow('differ in `throwOnErrors`');
    client.refused = ['SET'];
    expect(await first.set('k', 'value').catch(() => 'rejected')).toBe(throwOnErrors && 'rejected');
  },
);
