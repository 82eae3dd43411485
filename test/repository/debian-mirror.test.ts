import { execFile, execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { ScriptsCopy } from './scripts-copy.ts';

const system = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
const release = /^VERSION_CODENAME=(\w+)/m.exec(system)?.[1];
const isDebian = /^ID=debian$/m.test(system);

test.runIf(isDebian)("finds Debian's mirror without package lists", () => {
  const folder = mkdtempSync(join(tmpdir(), 'apt-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const sources = [
    `deb http://vendor.invalid/debian ${release} stable`,
    `deb http://mirror.invalid/debian-security ${release}-security main`,
    `deb http://mirror.invalid/debian ${release} main`,
  ];
  writeFileSync(join(folder, 'sources.list'), sources.join('\n'));
  const APT_CONFIG = join(folder, 'config');
  writeFileSync(
    APT_CONFIG,
    ['Etc', 'Cache', 'State::lists'].map((key) => `Dir::${key} "${folder}";\n`).join(''),
  );
  const program = "import('../../scripts/matrix/debian.mjs').then(({ mirror }) => console.log(mirror()))";
  const options = { cwd: import.meta.dirname, env: { ...process.env, APT_CONFIG } };
  expect(String(execFileSync(process.execPath, ['-e', program], options))).toBe(
    'http://mirror.invalid/debian\n',
  );
});

/** Serves an unsigned release with a `valkey-server` whose dynamic loader runs `script`. Returns the URL. */
async function startUnsignedMirror(copy: ScriptsCopy, script: string): Promise<string> {
  const arch = String(execFileSync('dpkg', ['--print-architecture'])).trim();
  const control = `Package: valkey-server\nVersion: 1\nArchitecture: ${arch}\nMaintainer: none\nDescription: none\n`;
  copy.write('deb/DEBIAN/control', control);
  copy.writeProgram('deb/usr/lib/ld-linux-fake.so.2', script);
  execFileSync('dpkg-deb', ['--nocheck', '--build', 'deb', 'server.deb'], { cwd: copy.path, stdio: 'pipe' });
  const deb = readFileSync(join(copy.path, 'server.deb'));
  const index = `main/binary-${arch}/Packages`;
  const packages = `${control}Filename: server.deb\nSize: ${deb.length}\nSHA256: ${hash('sha256', deb)}\n`;
  const checksums = `SHA256:\n ${hash('sha256', packages)} ${packages.length} ${index}\n`;
  const files: Record<string, Buffer | string> = {
    '/server.deb': deb,
    '/dists/trixie/Release': `Codename: trixie\nDate: ${new Date().toUTCString()}\nComponents: main\n${checksums}`,
    [`/dists/trixie/${index}`]: packages,
  };
  const server = createServer(({ url = '' }, response) => {
    response.statusCode = files[url] ? 200 : 404;
    response.end(files[url]);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => server[Symbol.asyncDispose]());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.runIf(isDebian).each([
  { when: 'by default', settings: [], isCached: false },
  {
    when: "if this machine's apt accepts unsigned packages",
    settings: ['Acquire::AllowInsecureRepositories "true"', 'APT::Get::AllowUnauthenticated "true"'],
    isCached: false,
  },
  { when: 'if an unverified download has left it in the cache', settings: [], isCached: true },
])('does not run an unsigned server $when', async ({ settings, isCached }) => {
  const copy = new ScriptsCopy();
  const marker = join(copy.path, 'ran');
  const script = `: >'${marker}'`;
  const cache = 'node_modules/.cache/switchmaster';
  if (isCached) copy.writeProgram(`${cache}/valkey-8.1/server`, script);
  copy.write('apt/sources.list', `deb ${await startUnsignedMirror(copy, script)} ${release} main\n`);
  const folders = ['Etc', 'Cache', 'State::lists'].map((key) => `Dir::${key} "${copy.path}/apt"`);
  copy.write('apt/config', [...folders, ...settings, 'Acquire::http::Proxy "DIRECT";\n'].join(';\n'));

  const [major = ''] = process.versions.node.split('.');
  const options = { cwd: copy.path, env: { ...process.env, APT_CONFIG: join(copy.path, 'apt/config') } };
  const args = ['scripts/matrix/with-versions.mjs', major, 'valkey-8.1', 'true'];
  const result = await promisify(execFile)(process.execPath, args, options).catch((error: unknown) => error);
  expect(existsSync(marker)).toBe(false);
  expect(result).toMatchObject({
    code: 1,
    // `pnpm matrix` prints only the first line.
    stderr: expect.stringMatching(/^.*debian-archive-keyring.*micromamba[^]*is not signed/) as string,
  });
  expect(readdirSync(join(copy.path, cache))).toEqual([]);
});
