import { linkSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeFileTrace } from '@vercel/nft';
import { expectLine } from './expect.ts';
import { TempProject } from './temp-project.ts';

/** Runs each CommonJS program, and its ESM version, with only the files that Vercel's file tracing would deploy. */
export async function expectTraced(project: TempProject, programs: readonly string[]): Promise<void> {
  // The cache lets it parse each library once. Its keys are paths, so each program needs its own name.
  const options = { base: project.path, cache: {} };
  const files = programs.flatMap((code, i) => [
    { name: `traced-${i}.cjs`, code },
    { name: `traced-${i}.mjs`, code: toEsm(code) },
  ]);
  for (const { name, code } of files) {
    await project.write(name, code);
    const { fileList } = await nodeFileTrace([join(project.path, name)], options);
    await using deployed = await TempProject.create();
    for (const file of fileList) {
      mkdirSync(dirname(join(deployed.path, file)), { recursive: true });
      linkSync(join(project.path, file), join(deployed.path, file));
    }
    expectLine(await deployed.shell(`node ${name}`), 'PONG');
  }
}

function toEsm(commonJs: string): string {
  return commonJs
    .replaceAll(/^require\((.*?)\)/g, 'import $1')
    .replaceAll(/const (.*?) = require\((.*?)\)/g, 'import $1 from $2');
}
