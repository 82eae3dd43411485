import { expect, it } from 'vitest';
import type { Link } from './link.ts';
import { newEntry, needsPolling } from './sentinel-entry.ts';

it.each([
  { state: 'connected', isSubscribed: true, incomplete: [], expected: false },
  { state: 'connected', isSubscribed: false, incomplete: [], expected: true },
  { state: 'connected', isSubscribed: true, incomplete: ['mine'], expected: true },
  { state: 'connected', isSubscribed: true, incomplete: ['other'], expected: false },
  { state: 'connecting', isSubscribed: false, incomplete: [], expected: false },
  { state: 'lost', isSubscribed: false, incomplete: ['mine'], expected: false },
] as const)(
  'needsPolling() is $expected for state $state, subscribed $isSubscribed, partial reports for $incomplete',
  ({ state, isSubscribed, incomplete, expected }) => {
    const address = { host: 'sentinel', port: 26379 };
    const link = { isSubscribed } as Link;
    const entry = newEntry({ key: 'sentinel:26379', address, origin: 'configured', link, id: undefined });
    expect(needsPolling({ ...entry, state, incomplete: new Set<string>(incomplete) }, 'mine')).toBe(expected);
  },
);
