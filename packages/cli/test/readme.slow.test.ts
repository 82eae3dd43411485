import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../src/terminal/exit-code.ts';
import { createProgram } from '../src/main.ts';
import { assertNoLeaks } from './doctor-support.ts';
import { aContext, runProgram } from './program.ts';

assertNoLeaks();

const readme = await readFile(new URL('../README.md', import.meta.url), 'utf8');
const manual = await readFile(new URL('../../../docs/reference/cli.md', import.meta.url), 'utf8');
const lines = [...readme.matchAll(/^```sh\n([^]*?)^```$/gm)]
  .flatMap(([, block = '']) => block.split('\n'))
  .filter((line) => /(^|\s)switchmaster /.test(line));
/** The read-only commands that terminate. The others have their own tests. */
const readOnly = lines.filter((line) => / doctor | watch .*--once/.test(` ${line} `));

let cluster: Cluster;
let folder: string;

beforeAll(async () => {
  cluster = await startCluster();
  folder = await mkdtemp(join(tmpdir(), 'switchmaster-cli-'));
  const known = cluster.sentinels.map(({ host, port }, i) => {
    return `sentinel known-sentinel mymaster ${host} ${port} ${String(i).repeat(40)}\n`;
  });
  const monitored = 'sentinel monitor mymaster 127.0.0.1 6379 2\n';
  await writeFile(join(folder, 'sentinel.conf'), monitored + known.join(''));
});
afterAll(async () => {
  await rm(folder, { recursive: true });
  await cluster.stop();
});

/** Splits a command line as a shell would, and substitutes the test's sentinels. */
function parse(line: string): { env: Record<string, string>; argv: string[] } {
  const [before = '', after = ''] = withSentinels(line.replace(/\s+#.*/, '')).split(/switchmaster /);
  const split = (text: string): string[] =>
    [...text.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, word = '']) => quoted ?? word);
  const variables = split(before).map((pair): [string, string] => {
    const [name = '', value = ''] = pair.split('=');
    return [name, value];
  });
  const defaultEnv = { SWITCHMASTER_URL: withSentinels('redis+sentinel://s1:26379/mymaster') };
  return { env: variables.length > 0 ? Object.fromEntries(variables) : defaultEnv, argv: split(after) };
}

function withSentinels(text: string): string {
  const [first] = cluster.sentinels;
  const withHostFlags = text.replace(
    /-h (?:s1|127\.0\.0\.1)(?: -p 26379)?/,
    `-h ${first?.host} -p ${first?.port}`,
  );
  return withHostFlags.replace('/etc/redis', folder).replaceAll(/\bs([123]):26379/g, (_, number: string) => {
    const { host, port } = cluster.sentinels[Number(number) - 1] ?? { host: '', port: 0 };
    return `${host}:${port}`;
  });
}

describe('the README', () => {
  it('has a command to run', () => {
    expect(readOnly).not.toEqual([]);
  });

  it.each(lines)('uses only existing flags: %s', (line) => {
    const [name = '', ...rest] = parse(line).argv;
    const program = createProgram(aContext().context);
    const command = program.commands.find((one) => one.name() === name);
    expect(command?.parseOptions(rest)).toEqual({ operands: [], unknown: [] });
  });

  it.each(readOnly)('runs: %s', async (line) => {
    const { env, argv } = parse(line);
    const { code, stdout, stderr } = await runProgram(argv, { env });
    expect(stderr).toBe('');
    expect(stdout).toContain('mymaster');
    expect([exitCodes.ok, exitCodes.failed]).toContain(code);
  });

  it('has a working config file example', async () => {
    const [, content = ''] = /^```json\n([^]*?)^```$/m.exec(manual) ?? [];
    const config = join(folder, 'switchmaster.json');
    await writeFile(config, withSentinels(content).replaceAll(/^ {2}"(sentinel|node)": .*\n/gm, ''));
    const { code } = await runProgram(['doctor', '--config', config, '--fail-on', 'never']);
    expect(code).toBe(exitCodes.ok);
  });

  it('lists all exit codes', () => {
    const [, section = ''] = manual.split('## Exit codes');
    const codes = [...section.matchAll(/^\| (\d+) +\|/gm)].map(([, code]) => Number(code));
    expect(codes).toEqual(Object.values(exitCodes));
  });
});
