/**
 * State that all copies of this package share in a process: an adapter and the resolver may come from different copies.
 * It is sealed, since Jest deletes the properties of global objects after each file of tests, and clients may still run.
 */
export function shared<State extends object>(name: string, make: () => State): State {
  const all = globalThis as unknown as Record<symbol, State | undefined>;
  return (all[Symbol.for(`switchmaster.${name}`)] ??= Object.seal(make()));
}

/** Marks of our things, the same in every copy of the package that a process may have loaded. */
export const errorBrand: unique symbol = Symbol.for('switchmaster.error');
export const resolverBrand: unique symbol = Symbol.for('switchmaster.resolver');
/** The method of a resolver that says how clients reach its nodes. It is no part of the contract, since it gives a password. */
export const nodeOptionsBrand: unique symbol = Symbol.for('switchmaster.access');
export const sentinelSetBrand: unique symbol = Symbol.for('switchmaster.sentinel-set');

export function hasBrand(value: unknown, brand: symbol): boolean {
  return typeof value === 'object' && value !== null && brand in value;
}
