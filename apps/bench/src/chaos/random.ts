import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

export interface Random {
  /** Both bounds are included. */
  int(from: number, to: number): number;
  pick<T>(values: readonly T[]): T;
}

export function seededRandom(seed: number): Random {
  const generator = xoroshiro128plus(seed);
  // Neighboring seeds would otherwise start with similar numbers.
  generator.jump();
  const int = (from: number, to: number): number => uniformInt(generator, from, to);
  return { int, pick: <T>(values: readonly T[]) => values[int(0, values.length - 1)] as T };
}
