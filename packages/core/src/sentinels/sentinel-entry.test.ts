import { expect, it } from 'vitest';
import type { Link } from './link.ts';
import { newEntry, needsPolling } from './sentinel-entry.ts';

it.each([
  { state: 'connected', hearsEvents: true, incomplete: [], isUntold: false },
  { state: 'connected', hearsEvents: false, incomplete: [], isUntold: true },
  { state: 'connected', hearsEvents: true, incomplete: ['mine'], isUntold: true },
  { state: 'connected', hearsEvents: true, incomplete: ['other'], isUntold: false },
  { state: 'connecting', hearsEvents: false, incomplete: [], isUntold: false },
  { state: 'lost', hearsEvents: false, incomplete: ['mine'], isUntold: false },
] as const)(
  'a sentinel that is $state, with events $hearsEvents and incomplete about $incomplete, has to be asked: $isUntold',
  ({ state, hearsEvents: isSubscribed, incomplete, isUntold }) => {
    const address = { host: 'sentinel', port: 26379 };
    const link = { isSubscribed } as Link;
    const entry = newEntry({ key: 'sentinel:26379', address, origin: 'configured', link, id: undefined });
    expect(needsPolling({ ...entry, state, incomplete: new Set<string>(incomplete) }, 'mine')).toBe(isUntold);
  },
);
