import { expect, test } from 'vitest';
import { fnv1a } from './fnv.ts';

test.each([
  ['', 0x81_1c_9d_c5],
  ['a', 0xe4_0c_29_2c],
  ['foobar', 0xbf_9c_f9_68],
])('the hash of %j is that of the FNV-1a specification', (text, hash) => {
  expect(fnv1a(text)).toBe(hash | 0);
});
