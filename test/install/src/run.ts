import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { until } from '@switchmaster/testing';

/** Runs a program and returns its output. Throws with that output on failure, or after ten minutes. */
export async function run(
  command: string,
  args: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  return await new Promise((resolve, reject) => {
    const options = { cwd, env: { ...process.env, ...env }, timeout: 600_000, maxBuffer: 2 ** 26 };
    execFile(command, args, options, (error, stdout, stderr) => {
      if (error) reject(new Error(`${command} ${args.join(' ')}\n${stdout}${stderr}`, { cause: error }));
      else resolve(stdout + stderr);
    });
  });
}

export interface Server extends AsyncDisposable {
  /** Waits for a line of the server's output. */
  waitForLine(pattern: RegExp): Promise<string>;
  /** Sends `SIGTERM`, and resolves with the exit code. */
  terminate(): Promise<number | null>;
}

/** Starts a shell script whose last command is the `exec` of a server. The server is killed after three minutes. */
export function start(script: string, cwd: string, env: NodeJS.ProcessEnv = {}): Server {
  const child = spawn('sh', ['-c', script], {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 180_000,
    killSignal: 'SIGKILL',
  });
  const ended = once(child, 'exit');
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const stopWith = async (signal: NodeJS.Signals): Promise<number | null> => {
    child.kill(signal);
    await ended;
    return child.exitCode;
  };
  return {
    waitForLine: (pattern) => until(() => pattern.exec(output)?.[0], { what: script, timeoutMs: 60_000 }),
    terminate: () => stopWith('SIGTERM'),
    [Symbol.asyncDispose]: async () => void (await stopWith('SIGKILL')),
  };
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}
