import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './pages.ts';
import { run } from './run.ts';

/** `SWITCHMASTER` is set as the README says. The other variables only save requests to the registry. */
const environment = {
  SWITCHMASTER: root,
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_prefer_offline: 'true',
  pnpm_config_prefer_offline: 'true',
};

/** A new project outside this repository. Its `.js` files are CommonJS, as after `npm init`. */
export class Folder {
  readonly path: string;

  private constructor(path: string) {
    this.path = path;
  }

  /** The first install line also installs `packages`. */
  static async make(packages: readonly string[] = []): Promise<Folder> {
    const folder = new Folder(await mkdtemp(join(tmpdir(), 'switchmaster-install-')));
    const dependencies = Object.fromEntries(packages.map((name) => [name, '*']));
    await folder.write('package.json', JSON.stringify({ private: true, dependencies }));
    return folder;
  }

  async write(name: string, text: string): Promise<void> {
    await writeFile(join(this.path, name), text);
  }

  /** Types lines into a shell, and returns their output. */
  async type(lines: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
    return await run('bash', ['-ec', lines], this.path, { ...environment, ...env });
  }

  /** Saves a program, runs it with plain Node.js, and returns its output. */
  async play(name: string, code: string): Promise<string> {
    await this.write(name, code);
    return await this.type(`node ${name}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.path, { recursive: true, force: true });
  }
}
