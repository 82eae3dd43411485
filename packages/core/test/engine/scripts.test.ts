import { expect, test } from 'vitest';
import { Scripts, scriptsOf, type Script } from '../../src/engine/session/scripts.ts';
import { Pipeline, resp } from './support.ts';

const digest = '63143b6f8007b98c53ca2149822777b3566f9241';
const call = `EVALSHA ${digest} 0`;
const load = 'SCRIPT LOAD return';

const has = (scripts: Scripts, script: Script): boolean => scripts.get(script.digest) === script;

function withScript(): Scripts {
  const scripts = new Scripts();
  scripts.add('return', undefined);
  return scripts;
}

test('2,000 scripts are remembered, and the least recently used one is evicted', () => {
  const scripts = new Scripts();
  const [first, second] = [scripts.add('first', 'a'), scripts.add('second', 'a')];
  for (let count = 2; count < 2000; count++) scripts.add(`${count}`, 'a');
  scripts.markOn('A', first);
  expect(has(scripts, second)).toBe(true);
  scripts.add('one more', 'a');
  scripts.markOn('A', second);
  expect([has(scripts, first), has(scripts, second)]).toEqual([true, false]);
});

test('16 MiB of scripts are remembered, and a deleted script frees its share once', () => {
  const scripts = new Scripts();
  const deleted = scripts.add('deleted', 'a');
  scripts.delete(deleted);
  scripts.delete(deleted);
  const large = scripts.add('x'.repeat(16 * 1024 * 1024), 'a');
  expect(has(scripts, large)).toBe(true);
  const small = scripts.add('deleted', 'a');
  expect([has(scripts, large), has(scripts, small)]).toEqual([false, true]);
});

test('only the recent servers of a script are remembered', () => {
  const scripts = new Scripts();
  const script = scripts.add('return', 'a');
  for (let server = 0; server < 40; server++) scripts.markOn(`${server}`, script);
  expect(['0', '38', '39'].map((server) => scripts.isOn(server, script))).toEqual([false, true, true]);
});

test('the digest is that of the bytes, which need not be UTF-8', () => {
  expect(new Scripts().add('\u00FF', 'a').digest).toBe('85e53271e14006f0265921d02d4d736cdc580b0b');
});

test('the clients of one master share their scripts', () => {
  expect(scriptsOf('one')).toBe(scriptsOf('one'));
  expect(scriptsOf('one')).not.toBe(scriptsOf('another'));
});

test.each([
  [`EVALSHA_RO ${digest} 0`, `${load}, EVALSHA_RO ${digest} 0`],
  [`SCRIPT EXISTS a, EVAL flush 0, ${call}`, `SCRIPT EXISTS a, EVAL flush 0, ${load}, ${call}`],
  [`MULTI, EXEC, ${call}`, `MULTI, EXEC, ${load}, ${call}`],
])('a missing script is loaded just before it is needed: %s', (commands, sent) => {
  expect(new Pipeline({ scripts: withScript() }).send(commands.split(', '))).toEqual(sent.split(', '));
});

test.each([
  ['-BUSY script|-BUSY script', [load, call]],
  [`$40|${digest}|:1`, [call]],
])('a script is loaded again only if that has failed: %s', (replies, sent) => {
  const pipeline = new Pipeline({ scripts: withScript() });
  pipeline.send([call]);
  pipeline.receive(resp(replies));
  expect(pipeline.send([call])).toEqual(sent);
});

test('no script is sent for a client that has not authenticated', () => {
  const pipeline = new Pipeline({ scripts: withScript(), shareCredentials: false });
  pipeline.read(pipeline.connection('A'), resp('+RESET|-NOAUTH no'));
  expect(pipeline.send([call, 'AUTH secret', call])).toEqual([call, 'AUTH secret', load, call]);
});

test.each([
  ['SCRIPT EXISTS return', '*1|:0'],
  [load, '-ERR Error compiling script'],
  ['EVAL', '-ERR wrong number of arguments'],
  ['SCRIPT', '-ERR wrong number of arguments'],
])('%s, answered with %s, neither adds nor removes a script', (command, reply) => {
  const scripts = new Scripts();
  const other = scripts.add('other', undefined);
  const pipeline = new Pipeline({ scripts });
  pipeline.send([command]);
  expect(pipeline.receive(resp(reply))).toBe(resp(reply));
  expect([scripts.get(digest), has(scripts, other)]).toEqual([undefined, true]);
});

test('a script that is loaded with SCRIPT LOAD after EVAL is restored with SCRIPT LOAD', () => {
  const pipeline = new Pipeline();
  pipeline.send(['EVAL return 0', load]);
  pipeline.receive(resp(`$-1|$40|${digest}`));
  pipeline.move();
  expect(pipeline.send([call])).toEqual([load, call]);
});
