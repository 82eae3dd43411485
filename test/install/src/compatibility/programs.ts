import { readdirSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { Checks } from '../checks.ts';
import { root } from '../docs.ts';
import { TempProject } from '../temp-project.ts';
import { installTarballs, runProgram } from './peers.ts';

const folder = join(root, 'test/install/programs/adapters');

const dependencies = [
  '@nestjs/cache-manager@3',
  '@nestjs/common@11',
  '@nestjs/core@11',
  '@nestjs/microservices@11',
  '@valkey/valkey-glide@2',
  'cache-manager@7',
  'ioredis@6',
  'keyv@5',
  'redis@6',
  'reflect-metadata',
  'rxjs@7',
];

/** Runs programs that use the packed adapters on real servers. */
export async function checkPrograms(checks: Checks): Promise<void> {
  await using project = await TempProject.create(dependencies);
  let installed: Promise<void> | undefined;
  const check = (name: string, work: () => Promise<unknown>): Promise<void> =>
    checks.run(name, async () => {
      await (installed ??= install(project));
      await work();
    });

  for (const file of readdirSync(folder).filter((name) => name !== 'support.mjs'))
    await check(`programs: ${file}`, () => project.shell(`node ${file}`));
  // The ends of the peer range cover only Nest 10 and 12.
  await check('Nest 11', () => runProgram(project, 'nest-modules.mjs'));
}

async function install(project: TempProject): Promise<void> {
  await cp(folder, project.path, { recursive: true });
  await installTarballs(project);
}
