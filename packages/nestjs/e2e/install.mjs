import { spawn } from 'node:child_process';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const packages = fileURLToPath(new URL('../..', import.meta.url));

/** Packs our packages as they would be published. */
export async function pack() {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-packed-'));
  const names = ['core', 'ioredis', 'node-redis', 'cache-manager', 'nestjs'];
  const tarballs = [];
  for (const name of names) {
    const manifest = JSON.parse(await readFile(join(packages, name, 'package.json'), 'utf8'));
    await readFile(join(packages, name, manifest.main)).catch(() => {
      throw new Error(`${manifest.name} has no ${manifest.main}: run "pnpm run build" first`);
    });
    const tarball = join(folder, `${name}.tgz`);
    await run('pnpm', ['pack', '--config.ignore-scripts=true', '--out', tarball], join(packages, name));
    tarballs.push(tarball);
  }
  return { folder, tarballs };
}

/** Installs the application in a fresh folder, with Nest and its other packages from the registry, and compiles it. */
export async function install(name, tarballs) {
  const folder = await mkdtemp(join(tmpdir(), `switchmaster-${name}-`));
  await cp(join(here, name), folder, { recursive: true });
  await cp(join(here, 'application/src'), join(folder, 'src'), { recursive: true });
  try {
    await run(
      'npm',
      ['install', '--no-audit', '--no-fund', '--loglevel=error', '--prefer-offline', ...tarballs],
      folder,
    );
    await compile(folder);
    return folder;
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

/** Without `skipLibCheck`, the declarations of @nestjs/cache-manager have errors of their own. Only those are ignored. */
async function compile(folder) {
  try {
    await run('node', ['node_modules/typescript/bin/tsc'], folder);
  } catch (error) {
    const errors = error.message.match(/^.*error TS\d+/gm);
    if (!errors?.every((line) => line.startsWith('node_modules/@nestjs/cache-manager/'))) throw error;
  }
}

/** Runs a program and returns its output. If it fails, the error includes the output. */
export async function run(command, args, cwd) {
  const child = spawn(command, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  child.stderr.on('data', (chunk) => (output += chunk));
  const code = await new Promise((resolve, reject) => child.on('error', reject).on('close', resolve));
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} failed in ${cwd}\n${output}`);
  return output;
}
