import { expect, test } from 'vitest';
import { hasName, namesIn, noNames, withName, type NameSet } from '../../src/engine/session/name-set.ts';

const names = Array.from({ length: 5000 }, (_, at) => `user:${at}`);
const full = names.reduce((set, name) => withName(set, name, true), noNames);

const nodesOf = (set: NameSet): NameSet[] => [
  set,
  ...('children' in set ? set.children.flatMap(nodesOf) : []),
];

test('names are added and removed without changing earlier versions', () => {
  const odd = names.filter((_, at) => at % 2 === 1);
  const rest = names.reduce((set, name, at) => withName(set, name, at % 2 === 1), full);
  expect(namesIn(rest).toSorted()).toEqual(odd.toSorted());
  expect(names.filter((name) => hasName(rest, name))).toEqual(odd);
  expect(namesIn(full).toSorted()).toEqual(names.toSorted());
});

test('a change copies only a few small nodes', () => {
  const before = new Set(nodesOf(full));
  const copies = nodesOf(withName(full, 'other', true)).filter((node) => !before.has(node));
  expect(
    copies.flatMap<unknown>((node) => ('names' in node ? node.names : node.children)).length,
  ).toBeLessThan(100);
});
