import { execFile } from 'node:child_process';
import { cp, mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const pathTo = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const tsc = createRequire(import.meta.url)
  .resolve('typescript/package.json')
  .replace('package.json', 'bin/tsc');

/** The options of a new Nest project that decide whether code compiles. */
const nestCompilerOptions = {
  module: 'nodenext',
  moduleResolution: 'nodenext',
  target: 'ES2025',
  isolatedModules: true,
  declaration: true,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  skipLibCheck: true,
  strict: true,
};

test.each(['module', 'commonjs'])(
  'each feature compiles on its own in a new Nest project of type %s',
  { timeout: 120_000 },
  async (type) => {
    const project = await mkdtemp(join(tmpdir(), 'switchmaster-features-'));
    onTestFinished(() => rm(project, { recursive: true }));
    const features = await readdir(pathTo('../src/features'));
    expect(features).toEqual(expect.arrayContaining(['redis', 'quotes', 'emails']));
    // Each copy gets its own parent folder, so that an import from another feature fails.
    for (const name of features)
      await cp(pathTo(`../src/features/${name}`), join(project, 'src', name, 'copy'), { recursive: true });
    // This must be the only error: it shows that the project rejects this repository's style of imports.
    await writeFile(join(project, 'src/control.ts'), "export * from './redis/copy/redis.module.ts';");
    await writeFile(join(project, 'package.json'), JSON.stringify({ type }));
    await symlink(pathTo('../node_modules'), join(project, 'node_modules'));
    const compilerOptions = {
      ...nestCompilerOptions,
      noEmit: true,
      customConditions: ['@switchmaster/source'],
      types: ['node'],
      typeRoots: [pathTo('../../../node_modules/@types')],
    };
    await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['src'] }));

    const output = await new Promise<string>((resolve) => {
      execFile(process.execPath, [tsc], { cwd: project, maxBuffer: 2 ** 26 }, (_, stdout) => resolve(stdout));
    });
    // Our packages are read from source here, so ignore errors outside the project.
    const errors = output.split('\n').filter((line) => /^(src\/|tsconfig|error)/.test(line));
    expect(errors).toEqual([expect.stringMatching(/^src\/control\.ts.*TS5097/)]);
  },
);
