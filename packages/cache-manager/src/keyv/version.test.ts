import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { expect, it } from 'vitest';
import { assertKeyv5 } from './version.ts';

it('accepts Keyv 5 as the dependency', () => {
  expect(() => assertKeyv5(Keyv)).not.toThrow();
});

it('rejects Keyv 6 as the dependency, with the reason and the fix', () => {
  expect(() => assertKeyv5(Keyv6)).toThrow(
    /needs its own dependency keyv@5.*wrap\(\) never hits.*Remove the override/,
  );
});
