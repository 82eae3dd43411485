import { describe, expect, it } from 'vitest';
import { Memory } from './memory.ts';

const settings = { maxEntries: 2, maxBytes: 1000, ttlMs: 100, staleIfErrorMs: 1000 };

describe('Memory', () => {
  it('serves a value as fresh for ttlMs, and then as stale for staleIfErrorMs', () => {
    const memory = new Memory(settings);
    memory.written('a', '1', 0);
    expect([memory.fresh('a', 99), memory.fresh('a', 100)]).toEqual(['1', undefined]);
    expect([memory.stale('a', 1099), memory.stale('a', 1100)]).toEqual(['1', undefined]);
  });

  it("serves no value after its write's TTL, even if it was read again", () => {
    const memory = new Memory(settings);
    memory.written('a', '1', 0, 50);
    memory.completeRead(memory.beginRead('a'), '1', 40);
    expect(memory.fresh('a', 49)).toBe('1');
    expect([memory.fresh('a', 50), memory.stale('a', 50)]).toEqual([undefined, undefined]);
    memory.completeRead(memory.beginRead('a'), '2', 60);
    expect(memory.fresh('a', 60)).toBe('2');
  });

  it.each([
    [60, undefined],
    [6000, undefined],
    [11_000, '1'],
  ])('a value with a TTL of 50 ms that Redis still has after %i ms is cached as %s', (now, expected) => {
    const memory = new Memory(settings);
    memory.written('a', '1', 0, 50);
    memory.completeRead(memory.beginRead('a'), '1', now);
    expect(memory.fresh('a', now)).toBe(expected);
  });

  it('caches the result of a read', () => {
    const memory = new Memory(settings);
    memory.completeRead(memory.beginRead('a'), '1', 0);
    expect(memory.fresh('a', 0)).toBe('1');
  });

  it('keeps a value if the read fails, and drops it on a miss', () => {
    const memory = new Memory(settings);
    memory.written('a', '1', 0);
    memory.cancelRead(memory.beginRead('a'));
    expect(memory.stale('a', 0)).toBe('1');
    memory.completeRead(memory.beginRead('a'), undefined, 0);
    expect(memory.stale('a', 0)).toBe(undefined);
  });

  it.each<[string, (memory: Memory) => void, string | undefined]>([
    ['deleted', (memory) => memory.deleted('a'), undefined],
    ['written', (memory) => memory.written('a', 'new', 0), 'new'],
    ['cleared', (memory) => memory.clear(), undefined],
  ])('ignores a read that was in flight when its key was %s', (_, change, expected) => {
    const memory = new Memory(settings);
    const fill = memory.beginRead('a');
    change(memory);
    memory.completeRead(fill, 'old', 0);
    expect(memory.fresh('a', 0)).toBe(expected);
  });

  it('evicts the least recently used entry', () => {
    const memory = new Memory(settings);
    memory.written('a', '1', 0);
    memory.written('b', '2', 0);
    memory.fresh('a', 0);
    memory.written('c', '3', 0);
    expect(['a', 'b', 'c'].map((key) => memory.fresh(key, 0))).toEqual(['1', undefined, '3']);
  });
  it('stays within maxBytes, and skips a value that exceeds it', () => {
    const memory = new Memory({ ...settings, maxEntries: 100 });
    const held = (): string[] => ['a', 'b', 'c'].filter((key) => memory.fresh(key, 0) !== undefined);
    memory.written('a', 'x'.repeat(200), 0);
    memory.written('b', 'x'.repeat(200), 0);
    expect(held()).toEqual(['a', 'b']);
    memory.written('c', 'x'.repeat(200), 0);
    expect(held()).toEqual(['b', 'c']);
    memory.written('c', 'x'.repeat(500), 0);
    expect(held()).toEqual(['b']);
  });
});

it('accepts a Buffer from a custom serializer', () => {
  const memory = new Memory({ maxEntries: 1, maxBytes: 1000, ttlMs: 1000, staleIfErrorMs: 0 });
  memory.written('key', Buffer.from('{"value":1}') as never, 0, 500);
  expect(memory.expiresAt('key')).toBe(500);
});
