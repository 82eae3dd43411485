import { randomInt } from 'node:crypto';

/** The source of the versions of Cacheable's tags. It is an object, so that the model can seed it. */
export const random: { between: (min: number, limit: number) => number } = { between: randomInt };
