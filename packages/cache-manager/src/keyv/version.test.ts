import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { expect, it } from 'vitest';
import { ScriptedClient } from '../../test/scripted-store.ts';
import { autoDisconnect } from '../../test/single-master.ts';
import { createStore } from '../cache-manager/create-store.ts';
import { assertKeyv5 } from './version.ts';

it('accepts Keyv 5 as the dependency', () => {
  expect(() => assertKeyv5(Keyv)).not.toThrow();
});

it('rejects Keyv 6 as the dependency, with the reason and the fix', () => {
  expect(() => assertKeyv5(Keyv6)).toThrow(
    /needs its own dependency keyv@5.*wrap\(\) never hits.*Remove the override/,
  );
});

it('a Keyv 6 around createStore(), as an older CacheModule creates it, throws with the fix', () => {
  const store = autoDisconnect(createStore({ client: new ScriptedClient() }));
  expect(() => new Keyv6({ store })).toThrow(/cannot be the store of a Keyv 6.*3\.1\.3.*keyv@5/);
});
