import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const system = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
const release = /^VERSION_CODENAME=(\w+)/m.exec(system)?.[1];

test.runIf(/^ID=debian$/m.test(system))("finds Debian's mirror without package lists", () => {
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
  const program = "import('../scripts/matrix/debian.mjs').then(({ mirror }) => console.log(mirror()))";
  const options = { cwd: import.meta.dirname, env: { ...process.env, APT_CONFIG } };
  expect(String(execFileSync(process.execPath, ['-e', program], options))).toBe(
    'http://mirror.invalid/debian\n',
  );
});
