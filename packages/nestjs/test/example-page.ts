// Loads the code of docs/nestjs-example.md.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Type } from '@nestjs/common';
import { parseExamples, runExample, type Example } from '@switchmaster/test-support/readme';
import type { Job } from 'bullmq';
import type { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';

export const page: string = await readFile(
  new URL('../../../docs/nestjs-example.md', import.meta.url),
  'utf8',
);
const [application = '', rest = ''] = page.split(/^(?=## Rate limiting)/m);
export const examples: readonly Example[] = parseExamples(application);
/** The blocks after the application and its test. */
export const recipes: readonly Example[] = parseExamples(rest);

export interface Shop {
  readonly redis: Redis;
  price(item: string): Promise<number>;
  order(item: string, id: string): Promise<Job>;
}

export interface ExampleApplication {
  readonly AppModule: Type;
  readonly OrdersProcessor: Type;
  readonly Shop: Type<Shop>;
  readonly StatusController: Type;
}

/** Runs the block that begins with the name of `file`, changed by `edit`, and returns its exports. */
export async function runFile(file: string, edit: (code: string) => string): Promise<unknown> {
  const example = examples.find(({ code }) => code.startsWith(`// ${file}\n`));
  if (!example) throw new Error(`The page has no block for ${file}`);
  const { exports } = await runExample(
    { ...example, code: edit(example.code) },
    // This folder's compiler options enable Nest's decorators.
    { from: import.meta.url, inside: fileURLToPath(new URL('.', import.meta.url)), sentinels: [] },
  );
  return exports;
}

export async function loadApplication(edit = (code: string): string => code): Promise<ExampleApplication> {
  const exports = (await runFile(
    'src/app.module.ts',
    (code) => `${edit(code)}\nexport { register, StatusController };`,
  )) as ExampleApplication & { readonly register: { clear(): void } };
  onTestFinished(() => exports.register.clear());
  return exports;
}
