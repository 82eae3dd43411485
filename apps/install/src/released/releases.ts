import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseExamples, type Example } from '@switchmaster/test-support/examples';

/** The names that each entry point exports, separated by spaces. */
type ExportLists = Readonly<Record<string, { readonly values: string; readonly types: string }>>;

export interface Release {
  readonly version: string;
  readonly exports: ExportLists;
  readonly examples: readonly Example[];
}

/** Every folder except `programs` is a release, so that none is skipped because of its name. */
export function readReleases(frozen: string): Release[] {
  return readdirSync(frozen, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'programs')
    .map(({ name: version }) => ({
      version,
      exports: JSON.parse(readFileSync(join(frozen, version, 'exports.json'), 'utf8')) as ExportLists,
      examples: parseExamples(readFileSync(join(frozen, version, 'examples.md'), 'utf8')),
    }));
}
