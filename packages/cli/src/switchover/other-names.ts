import { addressKey, type WatchedMaster, watchedMaster } from '@switchmaster/core';
import type { Survey } from '../doctor/survey.ts';

/**
 * Finds other names under which the sentinels watch these nodes. They would fail over under each name, which leaves two
 * masters.
 */
export function otherNames({ name, sentinels, nodes }: Survey): WatchedMaster[] {
  const ours = new Set(nodes.map(({ address }) => addressKey(address)));
  const watched = sentinels.flatMap(({ info }) =>
    [...info].flatMap(([key, value]) => (/^master\d+$/.test(key) ? (watchedMaster(value) ?? []) : [])),
  );
  const others = watched.filter((one) => one.name !== name && ours.has(addressKey(one.address)));
  return [...new Map(others.map((one) => [one.name, one])).values()];
}
