import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { ScriptsCopy } from './scripts-copy.ts';

/** Shell scripts that stand in for a machine's programs. */
type Programs = Readonly<Record<string, string | undefined>>;

const basics: Programs = {
  timeout: 'case $1 in --*) shift; esac; shift; "$@"',
  git: '',
  script: '',
  ps: '',
  openssl: '',
};
const debian: Programs = { ...basics, 'apt-get': 'echo Debian http://mirror.invalid/debian', sudo: '' };
const ubuntu: Programs = {
  ...debian,
  'apt-get': 'echo Ubuntu http://mirror.invalid/ubuntu',
  sh: 'echo ubuntu noble',
};
const all = 'static tests faults packaging';

/** Runs `.ci/run` until it fails or calls `npx`, which it does before its first step. */
function runCi(
  groups: string,
  programs: Programs,
  uid = 1000,
): { status: number | null; stdout: string; stderr: string } {
  const copy = new ScriptsCopy();
  const bin = join(copy.path, 'bin');
  for (const [name, script] of Object.entries({ ...programs, npx: 'echo started >&2; exit 9' }))
    if (script !== undefined) copy.writeProgram(`bin/${name}`, script);
  const real = execFileSync('bash', ['-c', 'type -P bash dirname mktemp rm true'], { encoding: 'utf8' });
  for (const path of real.trim().split('\n')) symlinkSync(path, join(bin, basename(path)));
  symlinkSync(process.execPath, join(bin, 'node'));
  copy.write(
    'linux.cjs',
    `Object.defineProperty(process, 'platform', { value: 'linux' }); process.getuid = () => ${uid};`,
  );
  const env = { PATH: bin, NODE_OPTIONS: '--require ./linux.cjs' };
  return spawnSync('bash', ['.ci/run', ...groups.split(' ')], { cwd: copy.path, env, encoding: 'utf8' });
}

test.each<[string, string, Programs, number?]>([
  [all, 'as root on a new Debian', { ...debian, sudo: undefined }, 0],
  [all, 'on Debian with sudo', debian],
  [all, 'on Ubuntu with micromamba', { ...ubuntu, micromamba: '' }],
  [
    all,
    'without apt, if the programs are installed',
    { ...basics, micromamba: '', chromium: '', 'valkey-server': '' },
  ],
  [
    'static tests',
    'on Ubuntu without micromamba, sudo or script',
    { ...ubuntu, sudo: undefined, script: undefined },
  ],
  ['packaging', 'on Debian without sudo', { ...debian, sudo: undefined }],
  ['tests', 'as root on Debian without ps', { ...debian, ps: undefined }, 0],
  [all, 'as root on Debian without ps', { ...debian, ps: undefined }, 0],
  ['static', 'with only timeout', { timeout: basics['timeout'] }],
])('`.ci/run %s` starts %s', (groups, _, programs, uid) => {
  expect(runCi(groups, programs, uid)).toMatchObject({ status: 9, stderr: 'started\n' });
});

test.each<[string, string, Programs, RegExp, number?]>([
  [all, 'on Ubuntu without micromamba', ubuntu, /^redis-8 needs micromamba.*\nvalkey-9 needs micromamba/],
  ['--all', 'on Ubuntu without micromamba', ubuntu, /^redis-8 needs micromamba/],
  ['packaging', 'on Ubuntu without micromamba', ubuntu, /^redis-8 needs micromamba/],
  ['faults', 'if it cannot install Chromium', { ...debian, sudo: undefined }, /^Chromium .* CHROMIUM_PATH/],
  ['tests', 'if it cannot install a server', basics, /^redis-server .* REDIS_SERVER/],
  ['tests', 'without git', { ...debian, git: undefined }, /^`git` .* PATH/],
  ['--against-release faults', 'without git', { ...debian, git: undefined }, /^`git` .* PATH/],
  ['tests', 'without ps', { ...debian, ps: undefined }, /^`ps` .* PATH/],
  ['packaging', 'without ps', { ...debian, ps: undefined }, /^`ps` .* PATH/],
  ['packaging', 'as root without ps', { ...debian, ps: undefined }, /^`ps` .* PATH/, 0],
  ['tests', 'without openssl', { ...debian, openssl: undefined }, /^`openssl` .* PATH/],
  ['static', 'without timeout', {}, /^`timeout` from GNU coreutils .* PATH/],
  ['packaging', 'with another script', { ...debian, script: 'exit 1' }, /^`script` from util-linux .* PATH/],
])('`.ci/run %s` fails before its first step %s', (groups, _, programs, expected, uid) => {
  const { status, stdout, stderr } = runCi(groups, programs, uid);
  expect(stderr).toMatch(expected);
  expect(stderr).toMatch(/push and wait for the workflow `ci`.*\n$/);
  expect([status, stdout]).toEqual([1, '\nfailed: preflight\n0 passed, 1 failed\n']);
});
