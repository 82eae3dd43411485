import { execFile } from 'node:child_process';
import { chmod, cp, mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { root } from './docs.ts';
import { run } from './run.ts';

const newest = { node: '26', npm: 'npm@latest', server: 'redis-8' };

/** Root switches to the user `nobody`. Any other user stays the same. */
const account = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

/** Only the settings that are needed to reach the registry are passed on. */
const networkVariable = /^((https?|no)_proxy|NODE_EXTRA_CA_CERTS|SSL_CERT_(FILE|DIR))$/i;

/**
 * A user who is not root, with the newest Node.js, npm and Redis, and no caches. The home folder contains only the
 * network settings and a clone of HEAD, whose path has a space.
 */
export class NewUser {
  readonly #folder: string;
  readonly #home: string;
  readonly #clone: string;
  #env: NodeJS.ProcessEnv = {};

  private constructor(folder: string) {
    this.#folder = folder;
    this.#home = join(folder, 'home');
    this.#clone = join(this.#home, 'My Projects/switchmaster');
  }

  static async create(): Promise<NewUser> {
    // Another user may have no access to `TMPDIR`.
    const user = new NewUser(await mkdtemp('/tmp/switchmaster-new-'));
    try {
      await user.#prepare();
      return user;
    } catch (error) {
      await user[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Runs a bash script in the clone and returns its output. Throws with that output on failure. */
  async shell(script: string, args: readonly string[] = []): Promise<string> {
    const options = { ...account, cwd: this.#clone, env: this.#env, timeout: 1_200_000, maxBuffer: 2 ** 26 };
    return await new Promise((resolve, reject) => {
      execFile('bash', ['--norc', '-ec', script, 'bash', ...args], options, (error, stdout, stderr) => {
        if (error) reject(new Error(`${error.message}\n${stdout}`, { cause: error }));
        else resolve(stderr + stdout);
      }).stdin?.end();
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await run('rm', ['-rf', this.#folder], root);
  }

  async #prepare(): Promise<void> {
    const TMPDIR = join(this.#folder, 'tmp');
    await chmod(this.#folder, 0o755);
    await mkdir(TMPDIR);
    // With hard links, `chown` would also change the files of this repository.
    await run('git', ['clone', '--quiet', '--no-hardlinks', root, this.#clone], root);
    await writeFile(join(this.#home, '.npmrc'), await networkSettings(), { mode: 0o600 });
    if (account) await run('chown', ['-R', `${account.uid}:${account.gid}`, this.#home, TMPDIR], root);
    this.#env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => networkVariable.test(name))),
      ...(await installTools(join(this.#folder, 'tools'))),
      HOME: this.#home,
      TMPDIR,
      LANG: 'C.UTF-8',
      NO_COLOR: '1',
      TURBO_TELEMETRY_DISABLED: '1',
      npm_config_audit: 'false',
      // Without a terminal, npx would otherwise assume `--yes`.
      npm_config_yes: 'false',
    };
  }
}

async function networkSettings(): Promise<string> {
  const names = ['registry', 'cafile', 'proxy', 'https-proxy', 'noproxy'];
  const lines = (await run('npm', ['config', 'get', '--loglevel=error', ...names], root)).split('\n');
  return lines.filter((line) => /^[\w-]+=(?!null$)./.test(line)).join('\n');
}

/** Returns the variables that select the tools. */
async function installTools(folder: string): Promise<NodeJS.ProcessEnv> {
  // The scripts download next to themselves, and another user may have no access to this repository.
  await cp(join(root, 'scripts'), join(folder, 'scripts'), { recursive: true });
  const withNewest = ['scripts/matrix/with-versions.mjs', newest.node, newest.server];
  const script = `npm install --prefix=npm --no-audit ${newest.npm} >&2; command -v node; echo "$REDIS_SERVER"`;
  const output = await run('node', [...withNewest, 'sh', '-ec', script], folder);
  const [node = '', REDIS_SERVER] = output.split('\n');
  const PATH = `${folder}/npm/node_modules/.bin:${dirname(node)}:/usr/local/bin:/usr/bin:/bin`;
  return { PATH, REDIS_SERVER };
}
