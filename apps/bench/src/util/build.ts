import { spawnSync } from 'node:child_process';

/** Builds the packages, for measurements that the CPU time and memory of the TypeScript loader would distort. */
export function build(): void {
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' };
  if (spawnSync('pnpm', ['build'], { env, stdio: ['ignore', 'ignore', 2] }).status !== 0)
    throw new Error('The build failed. Run "pnpm build" to see why.');
}
