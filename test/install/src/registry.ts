import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, request as forward, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { eventually } from '@switchmaster/testing';
import { freePort, run } from './run.ts';

/**
 * A local Verdaccio registry. Anyone may publish our packages to it, with a second factor. All others come from the
 * configured registry.
 */
export class Registry implements AsyncDisposable {
  readonly url: string;
  readonly #stop: () => Promise<void>;

  private constructor(url: string, stop: () => Promise<void>) {
    this.url = url;
    this.#stop = stop;
  }

  static async start(folder: string): Promise<Registry> {
    const upstreamUrl = (await run('npm', ['config', 'get', 'registry'], folder)).trim();
    const config = join(folder, 'registry.json');
    const openAccess = { access: '$all', publish: '$all' };
    await writeFile(
      config,
      JSON.stringify({
        storage: join(folder, 'storage'),
        uplinks: { upstream: { url: upstreamUrl } },
        packages: {
          '@switchmaster/*': openAccess,
          switchmaster: openAccess,
          '**': { access: '$all', proxy: 'upstream' },
        },
        log: { type: 'stdout', level: 'error' },
      }),
    );
    const port = await freePort();
    const args = ['--yes', 'verdaccio@6.10', '--config', config, '--listen', `127.0.0.1:${port}`];
    const proxy = await requireSecondFactor(port);
    // Start a new process group, so that all its processes can be stopped together: npx does not forward
    // signals.
    const child = spawn('npx', args, { cwd: folder, stdio: 'ignore', detached: true });
    const stop = async (): Promise<void> => {
      proxy.close().closeAllConnections();
      if (child.pid === undefined || child.exitCode !== null) return;
      const ended = once(child, 'exit');
      process.kill(-child.pid, 'SIGTERM');
      await ended;
    };
    const registry = new Registry(urlOf(proxy), stop);
    try {
      const isUp = async (): Promise<boolean> => (await fetch(`${registry.url}-/ping`)).ok;
      await eventually(isUp, { timeoutMs: 120_000, what: 'the registry to start' });
      return registry;
    } catch (error) {
      await stop();
      throw error;
    }
  }

  /** Makes npm and pnpm use this registry in a folder: for all packages, or only for our scope, which is faster. */
  async useIn(folder: string, packages: 'all' | 'scoped'): Promise<void> {
    const lines = [
      ...(packages === 'all' ? [`registry=${this.url}`] : []),
      `@switchmaster:registry=${this.url}`,
      // npm does not publish without a token. This registry accepts any.
      `${this.url.replace('http:', '')}:_authToken=any`,
    ];
    await writeFile(join(folder, '.npmrc'), `${lines.join('\n')}\n`);
  }

  /** Overrides inherited variables, which would win over `.npmrc`. */
  get environment(): NodeJS.ProcessEnv {
    const names = ['npm_config_registry', 'pnpm_config_registry'];
    return Object.fromEntries(
      [...names, ...names.map((name) => name.toUpperCase())].map((name) => [name, this.url]),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stop();
  }
}

/** Starts a proxy that asks for approval in a browser before each publication, as npm does, and grants it at once. */
async function requireSecondFactor(port: number): Promise<Server> {
  const token = 'approved';
  const proxy = createServer((request, response) => {
    const { method, url: path, headers } = request;
    const reply = (status: number, body: object): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    };
    if (path === '/-/done') return reply(200, { token });
    if (method === 'PUT' && headers['npm-otp'] !== token) {
      response.setHeader('www-authenticate', 'OTP');
      const challenge = { authUrl: `${urlOf(proxy)}-/auth`, doneUrl: `${urlOf(proxy)}-/done` };
      return void request.resume().on('end', () => reply(401, challenge));
    }
    const upstream = forward({ host: '127.0.0.1', port, method, path, headers, agent: false }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    request.pipe(upstream).on('error', () => response.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return proxy;
}

function urlOf(server: Server): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}
