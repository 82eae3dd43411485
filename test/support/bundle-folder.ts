import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

/**
 * Creates the folder for `bundleProgram()`, and removes it after the run. `afterAll()` cannot do that: it has no effect
 * inside a test, or in a file whose tests are all skipped.
 */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-programs-'));
  project.provide('bundleFolder', folder);
  return () => rm(folder, { recursive: true });
}
