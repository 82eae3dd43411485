import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/** The seeded source of randomness for tests and harnesses. The seeds of the model's mutants depend on its sequence. */
export class Random {
  readonly #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number) {
    this.#generator = xoroshiro128plus(seed);
  }

  /** For seeds that count up, with which the constructor would give similar first numbers. */
  static scattered(seed: number): Random {
    const random = new Random(seed);
    random.#generator.jump();
    return random;
  }

  /** Both ends included. */
  between(from: number, to: number): number {
    return uniformInt(this.#generator, from, to);
  }

  below(limit: number): number {
    return this.between(0, limit - 1);
  }

  oneIn(count: number): boolean {
    return this.between(1, count) === 1;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  /** The list must not be empty. */
  pick<T>(list: readonly T[]): T {
    return list[this.below(list.length)] as T;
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
