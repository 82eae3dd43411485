import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/** The seeded source of randomness for tests and harnesses. */
export class Random {
  readonly #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number) {
    this.#generator = xoroshiro128plus(seed);
  }

  /** Both ends included. */
  between(from: number, to: number): number {
    return uniformInt(this.#generator, from, to);
  }

  oneIn(count: number): boolean {
    return this.between(1, count) === 1;
  }

  pick<T>(list: readonly T[]): T | undefined {
    return list.length === 0 ? undefined : list[this.between(0, list.length - 1)];
  }

  /** From 0 to below 1, in place of `Math.random`. */
  fraction(): number {
    return (Math.imul(this.#generator.next(), 0x9e3779b1) >>> 0) / 2 ** 32;
  }

  /** A separate sequence, so that a change in one part of a run does not shift the choices of the others. */
  fork(): Random {
    return new Random(this.fraction() * 2 ** 32);
  }
}
