/**
 * Returns state that is shared by all copies of this package in the process, such as the ESM and CommonJS builds. It is
 * sealed because Jest deletes the properties of global objects after each test file, while clients may still be
 * running.
 */
export function shared<State extends object>(name: string, make: () => State): State {
  const all = globalThis as unknown as Record<symbol, State | undefined>;
  return (all[Symbol.for(`switchmaster.${name}`)] ??= Object.seal(make()));
}

/** Brands identify objects across copies of this package, where `instanceof` fails. */
export const errorBrand: unique symbol = Symbol.for('switchmaster.error');
export const resolverBrand: unique symbol = Symbol.for('switchmaster.resolver');
/**
 * The resolver method that returns the connection options for nodes. It is not public because it returns a password.
 */
export const nodeOptionsBrand: unique symbol = Symbol.for('switchmaster.access');
/** The resolver method that returns the earliest time at which a failover in progress can promote a replica. */
export const safeUntilBrand: unique symbol = Symbol.for('switchmaster.safe-until');
export const sentinelSetBrand: unique symbol = Symbol.for('switchmaster.sentinel-set');

export function hasBrand(value: unknown, brand: symbol): boolean {
  return typeof value === 'object' && value !== null && brand in value;
}
