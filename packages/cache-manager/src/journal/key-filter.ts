import { fnv1a } from '@switchmaster/core/internal';

/** 1 MiB. With 100,000 keys, 1 in 20,000 other keys matches as well; with a million, 1 in 40. */
const bitCount = 2 ** 23;
const bitsPerKey = 3;

/** A Bloom filter: a set of fixed size that matches every key that was added, and a few others. */
export class KeyFilter {
  #bytes: Uint8Array | undefined;

  add(key: string): void {
    this.addHash(hashOf(key));
  }

  /** Adds the key that has this result of {@link hashOf}. */
  addHash(hash: number): void {
    for (const bit of bitsOf(hash)) this.#include(bit >>> 3, 1 << (bit & 7));
  }

  addAll(other: KeyFilter): void {
    other.#bytes?.forEach((byte, at) => this.#include(at, byte));
  }

  matches(key: string): boolean {
    const bytes = this.#bytes;
    if (!bytes) return false;
    return bitsOf(hashOf(key)).every((bit) => ((bytes[bit >>> 3] ?? 0) & (1 << (bit & 7))) !== 0);
  }

  #include(at: number, mask: number): void {
    const bytes = (this.#bytes ??= new Uint8Array(bitCount / 8));
    bytes[at] = (bytes[at] ?? 0) | mask;
  }
}

/** All that a filter needs of a key. */
export const hashOf: (key: string) => number = fnv1a;

/** One round of multiply and shift for each bit. */
function bitsOf(keyHash: number): number[] {
  const bits: number[] = [];
  for (let hash = keyHash; bits.length < bitsPerKey;) {
    hash = Math.imul(hash ^ (hash >>> 15), 0x85_eb_ca_6b);
    bits.push((hash ^ (hash >>> 13)) & (bitCount - 1));
  }
  return bits;
}
