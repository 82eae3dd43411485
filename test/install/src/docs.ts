import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseExamples, withoutWaiting, type Example } from '@switchmaster/test-support/examples';
import { withInstallLines } from './install-lines.ts';

export const root: string = resolve(import.meta.dirname, '../../..');
export const version: string = (
  JSON.parse(readFileSync(join(root, 'packages/core/package.json'), 'utf8')) as {
    version: string;
  }
).version;

/** Rewrites install commands to use the tarballs from `pnpm pack:all`, even after a release. */
export function fromTarballs(text: string): string {
  return withInstallLines(text, { published: false, version });
}

export function readDoc(path: string): string {
  return fromTarballs(readFileSync(join(root, path), 'utf8'));
}

/**
 * Returns the first match in a file, or its first group. Throws if there is none, so that editing the docs
 * cannot silently disable a check.
 */
export function extract(path: string, pattern: RegExp): string {
  const match = pattern.exec(readDoc(path));
  if (!match) throw new Error(`${path} has no match for ${String(pattern)}`);
  return match[1] ?? match[0];
}

export interface Guide {
  readonly page: string;
  /** Packages that the application is assumed to have already. */
  readonly dependencies: readonly string[];
  /** The last install line before the first example. */
  readonly install: string;
  /** The first example, and the example for CommonJS if there is one. */
  readonly examples: readonly Example[];
}

const nest = ['@nestjs/common', '@nestjs/core', 'reflect-metadata', 'rxjs'];

const nestMain = `
  import { NestFactory } from '@nestjs/core';

  NestFactory.createApplicationContext(AppModule, { logger: false }).then(async (app) => {
    console.log('visits:', await app.get(Visits).count());
    await app.close();
  });
`;

/** The root README and the README of each library package. */
export function guides(): Guide[] {
  const libraries = readdirSync(join(root, 'packages')).filter((name) => name !== 'cli');
  return ['README.md', ...libraries.map((name) => `packages/${name}/README.md`)].map((page) => ({
    page,
    dependencies: page.includes('nestjs') ? nest : [],
    install: extract(page, /^(npm install .*)\n```\n(?:(?!```)[^])*```ts/m),
    examples: examplesOf(page),
  }));
}

function examplesOf(page: string): Example[] {
  const all = parseExamples(readDoc(page).replaceAll('```js\n// Run', '```ts\n// Run'));
  if (!page.includes('nestjs'))
    return all.filter(({ code }, index) => index === 0 || code.includes('require(')).map(withoutWaiting);
  // The quick start has a module and a service, but no `main.ts`.
  const code = `${all[0]?.code}${nestMain}`;
  return [{ heading: 'Quick start', code, expectedOutput: ['visits: 1'] }];
}
