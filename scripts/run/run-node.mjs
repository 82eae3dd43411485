import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { fileURLToPath } from 'node:url';
import '../setup/native-pnpm.mjs';
import '../setup/require-dependencies.mjs';
import { environmentWithRedis } from '../setup/ensure-redis.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Runs a Node.js program in the repository root and exits with its exit code. Installs redis-server first if it is
 * missing.
 */
export async function runNode(args, env = {}) {
  try {
    const child = spawn(process.execPath, args, {
      cwd: ROOT,
      env: { ...(await environmentWithRedis()), ...env },
      stdio: 'inherit',
    });
    // The child is in our process group, so it receives Ctrl-C too. Wait until it has cleaned up.
    process.on('SIGINT', () => {});
    process.on('SIGTERM', () => child.kill('SIGTERM'));
    child.on('error', fail);
    child.on('exit', (code, signal) => {
      process.exitCode = code ?? 128 + (constants.signals[signal] ?? 0);
    });
  } catch (error) {
    fail(error);
  }
}

function fail({ message }) {
  process.stderr.write(`${message}\n`);
  process.exitCode = 1;
}
