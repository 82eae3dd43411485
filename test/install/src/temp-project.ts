import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './docs.ts';
import { run } from './run.ts';

/**
 * `SWITCHMASTER` is the path of the clone, as in the README. The other variables only avoid registry
 * requests.
 */
const environment = {
  SWITCHMASTER: root,
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_prefer_offline: 'true',
  pnpm_config_prefer_offline: 'true',
};

/** A temporary npm project outside this repository. Its `.js` files are CommonJS, as after `npm init`. */
export class TempProject {
  readonly path: string;

  private constructor(path: string) {
    this.path = path;
  }

  /**
   * Lists `packages` (`name` or `name@range`) as dependencies, so that the first install command also installs them.
   */
  static async create(packages: readonly string[] = []): Promise<TempProject> {
    const project = new TempProject(await mkdtemp(join(tmpdir(), 'switchmaster-install-')));
    const dependencies = Object.fromEntries(
      packages.map((spec) => {
        const [name, range = '*'] = spec.split(/(?<=.)@(.*)/);
        return [name ?? spec, range];
      }),
    );
    await project.write('package.json', JSON.stringify({ private: true, dependencies }));
    return project;
  }

  async write(name: string, text: string): Promise<void> {
    await writeFile(join(this.path, name), text);
  }

  /** Runs a bash script in the project and returns its output. */
  async shell(script: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
    return await run('bash', ['-ec', script], this.path, { ...environment, ...env });
  }

  /** Writes a file, runs it with plain Node.js, and returns its output. */
  async runFile(name: string, code: string): Promise<string> {
    await this.write(name, code);
    // The program connects only locally, and reading extra certificates can take longer than running it.
    return await this.shell(`node ${name}`, { NODE_EXTRA_CA_CERTS: undefined });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // For thousands of files, this needs a quarter of the CPU time of `fs.rm()`.
    await run('rm', ['-rf', this.path], tmpdir());
  }
}
