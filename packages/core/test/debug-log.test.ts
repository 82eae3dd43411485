import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { expect, test } from 'vitest';
import type { TestOptions } from './engine/support.ts';

const program = await bundleProgram('packages/core/test/programs/run-histories.ts');

const inDoubt = 'The connection was lost. It may have run, so the retry policy applies.';
const rows: [events: string, options: TestOptions, line: string][] = [
  ['client: SET secret 1; reset A', { reconnect: true }, `reject SET: ${inDoubt}`],
  ['client: SET secret 1; reset A', { reconnect: true, inFlight: 'resend' }, `resend SET: ${inDoubt}`],
  ['client: SET secret 1; reset A', {}, `close without a reply to SET: ${inDoubt}`],
  ['client: secret; reset A', { reconnect: true }, `reject an unknown command: ${inDoubt}`],
  [
    'client: GET secret; reset A',
    { reconnect: true },
    'resend GET: The connection was lost. It has changed nothing.',
  ],
  [
    "client: SET secret 1; A: -READONLY You can't write",
    {},
    'resend SET: The connection was lost. The server refused it (not-master).',
  ],
  [
    'stalled; client: INCR secret; hold A 0; pass 1; A: info(20)|:1|info(30); promote A B 20',
    {},
    'resend INCR: The master changed. Offsets show that the new master lacks it.',
  ],
  [
    'client: BLPOP secret 0; move A; pass 25; eof A',
    {},
    'resend BLPOP: The master changed. The server did not run it.',
  ],
  [
    'hold A; client: AUTH secret; pass 50',
    { masterTimeoutMs: 50 },
    'reject AUTH: No server is available (TIMED_OUT).',
  ],
];

async function stderrWith(NODE_DEBUG: string): Promise<string> {
  const histories = rows.map(([events, options]) => [`open A\n${events.replaceAll('; ', '\n')}`, options]);
  const env = { ...process.env, NODE_DEBUG };
  return (await promisify(execFile)(process.execPath, [program, JSON.stringify(histories)], { env })).stderr;
}

test('NODE_DEBUG=switchmaster prints each decision with its reason, and no argument', async () => {
  const lines = (await stderrWith('switchmaster')).trimEnd().split('\n');
  expect(lines.map((line) => line.replace(/^SWITCHMASTER \S+ \S+Z /, ''))).toEqual(rows.map((row) => row[2]));
});

test('a diagnosis is printed only when it changes', async () => {
  const demotion = await bundleProgram('packages/core/test/programs/demoted-master.ts');
  const env = { ...process.env, NODE_DEBUG: 'switchmaster' };
  const { stderr } = await promisify(execFile)(process.execPath, [demotion], { env });
  expect(stderr.match(/\w*available mymaster/g)).toEqual(['unavailable mymaster', 'available mymaster']);
});

test('it shows what happens to a slow TLS connection', async () => {
  const stuck = await bundleProgram('packages/core/test/programs/stuck-handshake.ts');
  const env = { ...process.env, NODE_DEBUG: 'switchmaster' };
  const { stderr } = await promisify(execFile)(process.execPath, [stuck], { env });
  const lines = stderr.split('\n').map((line) => line.replace(/^.*?Z /, '').replaceAll(/[\d.:]+\d/g, 'N'));
  expect(lines).toEqual(
    expect.arrayContaining([
      'keep the handshake with node N for up to N ms',
      'continue the handshake with node N',
      'probe node N: It has not responded in time.',
      'probe node N: It has responded sooner than the earlier connection.',
      'give up the handshake with node N: A new connection may reach a quicker server.',
    ]),
  );
  expect(stderr).not.toContain('secret');
});

test('nothing is printed otherwise', async () => {
  expect(await stderrWith('other')).toBe('');
});
