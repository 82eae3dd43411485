import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseExamples, type Example } from '@switchmaster/test-support/examples';
import { withInstallLines } from './install-lines.ts';

export const root: string = resolve(import.meta.dirname, '../../..');
const { version } = JSON.parse(readFileSync(join(root, 'packages/core/package.json'), 'utf8')) as {
  version: string;
};

/** Turns install lines into lines for the tarballs of `pnpm pack:all`, also after the release. */
export function fromTarballs(text: string): string {
  return withInstallLines(text, { published: false, version });
}

export function read(path: string): string {
  return fromTarballs(readFileSync(join(root, path), 'utf8'));
}

/** The first match in a file, or its first group. Throws if there is none, so that no edit turns a check off. */
export function quote(path: string, pattern: RegExp): string {
  const match = pattern.exec(read(path));
  if (!match) throw new Error(`${path} has nothing like ${String(pattern)}`);
  return match[1] ?? match[0];
}

export interface Guide {
  readonly page: string;
  /** The packages that the application has before it adds ours. */
  readonly dependencies: readonly string[];
  /** The last install line before the first example. */
  readonly install: string;
  /** The first example, and the example for CommonJS if there is one. */
  readonly examples: readonly Example[];
}

const nest = ['@nestjs/common', '@nestjs/core', 'reflect-metadata', 'rxjs'];

/** The README, and the README of each library. */
export function guides(): Guide[] {
  const libraries = readdirSync(join(root, 'packages')).filter((name) => name !== 'cli');
  return ['README.md', ...libraries.map((name) => `packages/${name}/README.md`)].map((page) => ({
    page,
    dependencies: page.includes('nestjs') ? nest : [],
    install: quote(page, /^(npm install .*)\n```\n(?:(?!```)[^])*```ts/m),
    examples: parseExamples(read(page).replaceAll('```js\n// Run', '```ts\n// Run')).filter(
      ({ heading }, index) => index === 0 || heading === 'CommonJS',
    ),
  }));
}
