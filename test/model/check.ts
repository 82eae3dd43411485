import * as fc from 'fast-check';

/** Runs a property, and resolves with the details whether it holds or not. */
export async function check<T>(
  property: fc.Property<T>,
  options: fc.Parameters<T>,
): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...options, noDefaultPlugins: true, plugins });
  return await promise;
}
