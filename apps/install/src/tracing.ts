import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeFileTrace } from '@vercel/nft';
import { expectLine } from './expect.ts';
import { TempProject } from './temp-project.ts';

/** Runs a CommonJS program, and its ESM version, with only the files that Vercel's file tracing would deploy. */
export async function expectTraced(project: TempProject, commonJs: string): Promise<void> {
  const esm = commonJs
    .replaceAll(/^require\((.*?)\)/g, 'import $1')
    .replaceAll(/const (.*?) = require\((.*?)\)/g, 'import $1 from $2');
  for (const [name, code] of Object.entries({ 'traced.cjs': commonJs, 'traced.mjs': esm })) {
    await project.write(name, code);
    // Node.js 20.19 applies the export condition `module-sync`, which lru-cache has, but the tracer assumes so only from 22.
    const options = { base: project.path, moduleSyncCatchall: true };
    const { fileList } = await nodeFileTrace([join(project.path, name)], options);
    await using deployed = await TempProject.create();
    for (const file of fileList) await cp(join(project.path, file), join(deployed.path, file));
    expectLine(await deployed.shell(`node ${name}`), 'PONG');
  }
}
