import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '@switchmaster/testing';
import { freePort, run } from './run.ts';

/** A registry on this machine. It accepts our packages from anybody, and gets all others from the usual registry. */
export class Registry implements AsyncDisposable {
  readonly url: string;
  readonly #stop: () => Promise<void>;

  private constructor(url: string, stop: () => Promise<void>) {
    this.url = url;
    this.#stop = stop;
  }

  static async start(folder: string): Promise<Registry> {
    const usual = (await run('npm', ['config', 'get', 'registry'], folder)).trim();
    const config = join(folder, 'registry.json');
    const ours = { access: '$all', publish: '$all' };
    await writeFile(
      config,
      JSON.stringify({
        storage: join(folder, 'storage'),
        uplinks: { usual: { url: usual } },
        packages: { '@switchmaster/*': ours, switchmaster: ours, '**': { access: '$all', proxy: 'usual' } },
        log: { type: 'stdout', level: 'error' },
      }),
    );
    const listen = `127.0.0.1:${await freePort()}`;
    const args = ['--yes', 'verdaccio@6.5', '--config', config, '--listen', listen];
    // In a process group of its own, which can be ended as a whole: npx does not pass signals on.
    const child = spawn('npx', args, { cwd: folder, stdio: 'ignore', detached: true });
    const stop = async (): Promise<void> => {
      if (child.pid === undefined || child.exitCode !== null) return;
      const ended = once(child, 'exit');
      process.kill(-child.pid, 'SIGTERM');
      await ended;
    };
    const registry = new Registry(`http://${listen}/`, stop);
    try {
      const answers = async (): Promise<boolean> => (await fetch(`${registry.url}-/ping`)).ok;
      await eventually(answers, { timeoutMs: 120_000, what: 'the registry to answer' });
      return registry;
    } catch (error) {
      await stop();
      throw error;
    }
  }

  /** Makes npm and pnpm use this registry in a folder. */
  async useIn(folder: string): Promise<void> {
    // npm does not publish without a token. This registry accepts any.
    const lines = [`registry=${this.url}`, `${this.url.replace('http:', '')}:_authToken=any`];
    await writeFile(join(folder, '.npmrc'), `${lines.join('\n')}\n`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stop();
  }
}
