// Installs programs from conda-forge into node_modules/.cache.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, run } from '../setup/ensure-redis.mjs';
import { onPath } from '../setup/on-path.mjs';

export const hasConda = () => onPath('micromamba') !== undefined;

/** Returns the path of a program in a package such as `nodejs=26`, downloading it if necessary. */
export function condaProgram(spec, name) {
  const folder = join(CACHE, `conda-${spec.replace('=', '-')}`);
  const program = join(folder, 'bin', name);
  if (existsSync(program)) return program;
  rmSync(folder, { recursive: true, force: true });
  run('micromamba', ['create', '-q', '-y', '-p', folder, '--override-channels', '-c', 'conda-forge', spec]);
  return program;
}
