import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folderVariable = 'SWITCHMASTER_SANDBOX';

/**
 * Moves this program into new network, mount and PID namespaces, where it can create pods without touching the host.
 * Call it first: it runs the same command again inside the namespaces, and returns only there. When that program exits,
 * the kernel removes all its processes, links and mounts. Needs Linux, root, iproute2 and util-linux.
 *
 * @param args The script and its arguments. Default: those of this process.
 * @returns a temporary folder, which is removed afterwards
 */
export async function enterSandbox(args: readonly string[] = process.argv.slice(1)): Promise<string> {
  const inherited = process.env[folderVariable];
  if (inherited !== undefined && process.pid === 1) {
    // The first process of a PID namespace ignores the signals that it has no handler for.
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => exit(130));
    return inherited;
  }
  checkRequirements();
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-pods-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const child = spawn('unshare', [...namespaces, process.execPath, ...process.execArgv, ...args], {
    stdio: 'inherit',
    env: { ...process.env, [folderVariable]: folder },
  });
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => child.kill('SIGKILL'));
  const [code] = (await once(child, 'exit')) as [number | null];
  return exit(code ?? 130);
}

function checkRequirements(): void {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) {
    throw new Error(
      'Simulating pods needs Linux and root, because it creates network namespaces. Run it with sudo.',
    );
  }
  for (const [program, pkg] of [
    ['ip', 'iproute2'],
    ['unshare', 'util-linux'],
  ] as const) {
    if (spawnSync(program, ['-V']).error)
      throw new Error(`${program} was not found. Install the package ${pkg}.`);
  }
}

function exit(code: number): never {
  // oxlint-disable-next-line unicorn/no-process-exit -- The outer process must not continue with the caller's code.
  process.exit(code);
}
