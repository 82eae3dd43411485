import { fnv1a } from '../../fnv.ts';

/** An immutable set of strings. It is a tree by their hash, so that a change copies only the path to one leaf. */
export type NameSet = { readonly names: readonly string[] } | { readonly children: readonly NameSet[] };

export const noNames: NameSet = { names: [] };

const bitsPerLevel = 4;
const width = 2 ** bitsPerLevel;
const hashBits = 32;

export function hasName(set: NameSet, name: string): boolean {
  let node = set;
  for (let hash = hashOf(name); 'children' in node; hash >>>= bitsPerLevel)
    node = node.children[hash % width] ?? noNames;
  return node.names.includes(name);
}

/** Returns the set with or without `name`: `set` itself if nothing changes. */
export function withName(set: NameSet, name: string, isMember: boolean): NameSet {
  return update(set, name, isMember, hashOf(name), 0);
}

export function namesIn(set: NameSet): readonly string[] {
  return 'names' in set ? set.names : set.children.flatMap(namesIn);
}

function update(set: NameSet, name: string, isMember: boolean, hash: number, shift: number): NameSet {
  if ('children' in set) {
    const at = (hash >>> shift) % width;
    const child = set.children[at] ?? noNames;
    const updated = update(child, name, isMember, hash, shift + bitsPerLevel);
    return updated === child ? set : { children: set.children.with(at, updated) };
  }
  if (set.names.includes(name) === isMember) return set;
  const names = isMember ? [...set.names, name] : set.names.filter((other) => other !== name);
  return names.length > width && shift < hashBits ? split(names, shift) : { names };
}

function split(names: readonly string[], shift: number): NameSet {
  const children = Array.from({ length: width }, () => ({ names: [] as string[] }));
  for (const name of names) children[(hashOf(name) >>> shift) % width]?.names.push(name);
  return { children };
}

/** Mixes the high bits into the low ones, which the tree uses first. */
function hashOf(name: string): number {
  const hash = fnv1a(name);
  return (hash ^ (hash >>> 16)) >>> 0;
}
