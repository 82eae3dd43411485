// Runs the files of docs/recipes.md on the servers of docs/production.md.

import { parseEnv } from 'node:util';
// Loaded here, so that compiling them does not count toward a test's timeout.
import '@switchmaster/ioredis';
import '@switchmaster/node-redis';
import { type Example, joinFiles, runExample } from '@switchmaster/test-support/readme';
import type { Cluster } from '@switchmaster/testing';
import { onTestFinished, vi } from 'vitest';
import { blocksOf, type DocumentedServers, readPage } from './documented-servers.ts';

export const libraries = ['ioredis', 'node-redis'] as const;
export type Library = (typeof libraries)[number];

const [production, recipes] = await Promise.all([readPage('production'), readPage('recipes')]);

/** These files of the page, after those that create the clients. */
export function recipeFiles(library: Library, names: readonly string[]): Example {
  return joinFiles(recipes, ['resolver', 'redis', ...names], library);
}

/** The documented variables of the application. */
export function applicationVariables({ localize }: DocumentedServers): NodeJS.Dict<string> {
  return parseEnv(localize(blocksOf(production, 'ini').find((block) => block.startsWith('# .env')) ?? ''));
}

/** The variables for servers without TLS and passwords. */
export function localVariables({ name, sentinels }: Cluster): NodeJS.Dict<string> {
  return {
    REDIS_SENTINELS: sentinels.map(({ host, port }) => `${host}:${port}`).join(),
    REDIS_SENTINEL_NAME: name,
  };
}

/** Sets the variables until the test ends, and silences the recipes' logging. */
export function stubApplication(servers: DocumentedServers | Cluster): void {
  stubVariables('localize' in servers ? applicationVariables(servers) : localVariables(servers));
}

/** {@link stubApplication} with other variables. */
export function stubVariables(variables: NodeJS.Dict<string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  // The `loss` event also counts writes that were never acknowledged.
  for (const method of ['info', 'warn', 'error'] as const) vi.spyOn(console, method).mockReturnValue();
}

/** Returns the exports of a recipe. Its clients stay open until the test ends. */
export async function loadRecipe(
  servers: DocumentedServers | Cluster,
  library: Library,
  name: string,
  edit: (code: string) => string = (code) => code,
): Promise<unknown> {
  stubApplication(servers);
  const example = recipeFiles(library, [name]);
  const { exports } = await runExample(
    { ...example, code: edit(example.code) },
    {
      from: import.meta.url,
      sentinels: [],
      append: 'export const close = () => (closeClients(), resolver.close());',
    },
  );
  onTestFinished(exports['close'] as () => Promise<void>);
  return exports;
}
