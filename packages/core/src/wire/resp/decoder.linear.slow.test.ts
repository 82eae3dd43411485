import { describe, expect, it } from 'vitest';
import { Decoder } from './decoder.ts';
import type { Reply } from './reply.ts';

// A quadratic decoder would exceed the test timeout by hours.
describe('decoding time is linear in the input size', () => {
  const content = 'x'.repeat(4 * 2 ** 20);
  const limits = {
    ...{ maxBulkBytes: 2 ** 23, maxLineBytes: 2 ** 23, maxReplyBytes: 2 ** 23 },
    maxElements: 200_000,
  };

  /** Slices chunks lazily, because allocating millions of them up front would dominate the time. */
  function decodeInChunks(wire: Buffer, size: number): Reply | undefined {
    const got: Reply[] = [];
    const decoder = new Decoder({ reply: (reply) => got.push(reply), push: () => {} }, limits);
    for (let at = 0; at < wire.length; at += size) decoder.write(wire.subarray(at, at + size));
    return got[0];
  }

  it.each([1, 7, 1000, 65_536])('for a bulk string in chunks of %d', (size) => {
    const wire = Buffer.from(`$${content.length}\r\n${content}\r\n`);
    expect(decodeInChunks(wire, size) === content).toBe(true);
  });

  it('for a line that arrives byte by byte', () => {
    const wire = Buffer.from(`+${content}\r\n`);
    expect(decodeInChunks(wire, 1) === content).toBe(true);
  });

  it('for a large array that arrives byte by byte', () => {
    const wire = Buffer.from(`*200000\r\n${':1\r\n'.repeat(200_000)}`);
    expect(decodeInChunks(wire, 1)).toHaveLength(200_000);
  });
});
