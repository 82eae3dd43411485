import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '@switchmaster/testing';
import { freePort, run } from './run.ts';

/**
 * A local Verdaccio registry. Anyone may publish our packages to it; all others come from the configured
 * registry.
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
    const listen = `127.0.0.1:${await freePort()}`;
    const args = ['--yes', 'verdaccio@6.5', '--config', config, '--listen', listen];
    // Start a new process group, so that all its processes can be stopped together: npx does not forward
    // signals.
    const child = spawn('npx', args, { cwd: folder, stdio: 'ignore', detached: true });
    const stop = async (): Promise<void> => {
      if (child.pid === undefined || child.exitCode !== null) return;
      const ended = once(child, 'exit');
      process.kill(-child.pid, 'SIGTERM');
      await ended;
    };
    const registry = new Registry(`http://${listen}/`, stop);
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
