import { expect, test } from 'vitest';
import { classifyServerError } from '../../src/commands/server-errors.ts';
import { errorOf, Reply, type Exchange } from '../../src/engine/exchange.ts';
import { parseHeader } from '../../src/engine/protocol/header.ts';
import { argsOf } from '../../src/engine/protocol/request.ts';
import { actionsFor, outcomesOf, type Evidence } from '../../src/engine/recovery/plan.ts';
import { nextSession } from '../../src/engine/session/session.ts';
import { exchangeOf, resp } from './support.ts';

const readonly = "-READONLY You can't write against a read only replica.";

/** `command`, or `command => reply`. A `!` marks a reply that was read in time, and `[5 9]` the offsets around a batch. */
function parse(steps: string): Exchange[] {
  let { session } = exchangeOf('');
  return steps.split(', ').map((step) => {
    const [, line = '', before, after, text, isInTime] =
      /^(.*?)(?: \[(\d+) (\d+)\])?(?: => (.*?))?(!)?$/.exec(step) ?? [];
    const exchange = { ...exchangeOf(line), session };
    session = nextSession(session, exchange.request, text?.startsWith('-') ? 'failed' : 'succeeded');
    if (before)
      exchange.offsets = { before: { id: 'a', offset: +before }, after: { id: 'a', offset: Number(after) } };
    const bytes = Buffer.from(resp(text ?? ''));
    const header = parseHeader(bytes, 0, false);
    if (text && header)
      exchange.reply = Object.assign(new Reply(exchange, header, isInTime ? 0 : 1, bytes, 0), {
        to: bytes.length,
        isComplete: true,
      });
    return exchange;
  });
}

const crash: Evidence = {
  isSafe: ({ reply }) => reply?.readAt === 0,
  wasSentInTime: () => true,
  isRefused: (exchange) => classifyServerError(errorOf(exchange) ?? '') !== undefined,
  wasSilent: false,
  promotedAt: undefined,
};
const silent = { wasSilent: true };
const promoted = { promotedAt: { id: 'a', offset: 100 } };

/** `in-doubt` stands for an action that depends on the retry policy. */
function plan(exchanges: readonly Exchange[], evidence: Partial<Evidence>): string {
  const outcomes = outcomesOf(exchanges, { ...crash, ...evidence });
  const resending = actionsFor(outcomes, () => true).map(({ action }) => action);
  const rejecting = actionsFor(outcomes, () => false).map(({ action }) => action);
  return rejecting
    .map((action, at) =>
      action === resending[at] ? action : action === 'reject' ? 'in-doubt' : `${action}/${resending[at]}`,
    )
    .join(' ');
}

test.each<[steps: string, evidence: Partial<Evidence>, actions: string]>([
  ['SET a 1 => +OK!, GET a => $-1', {}, 'deliver deliver'],
  ['SET a 1 => +OK', {}, 'in-doubt'],
  ['GETSET a 1 => _', {}, 'in-doubt'],
  ['SET a 1, GET a, PUBLISH a 1, SELECT 1, BLPOP a 0', {}, 'in-doubt in-doubt in-doubt resend in-doubt'],
  ['SET a 1, PUBLISH a 1, BLPOP a 0', silent, 'resend resend resend'],
  ['SET a 1 => +OK, SET b 1', silent, 'in-doubt resend'],
  ['INCR a => -ERR no, BLPOP a 1 => *-1', {}, 'deliver deliver'],
  ['SET a 1 => +OK, GET a => $-1, SELECT 1 => +OK, PUBLISH a 1 => :1', {}, 'in-doubt resend resend deliver'],

  ['SET a 1 [50 100] => +OK', promoted, 'deliver'],
  ['SET a 1 [50 100]', promoted, 'in-doubt'],
  ['SET a 1 [99 130] => +OK', promoted, 'in-doubt'],
  ['PUBLISH a 1 [100 130] => :1', promoted, 'deliver'],
  ['SET a 1 [100 130] => +OK', { promotedAt: { id: 'another', offset: 100 } }, 'in-doubt'],
  ['SET a 1 [50 101] => +OK', promoted, 'in-doubt'],
  ['SET a 1 => +OK, SET a 2 [50 80] => +OK', promoted, 'deliver deliver'],
  ['SET a 1 [100 130] => +OK, SET a 2 => +OK', promoted, 'resend resend'],
  ['SET a 1 [100 130] => +OK, SET b 1 [100 130]', promoted, 'resend resend'],
  ['SET a 1 [50 100] => +OK', { promotedAt: { id: 'another', offset: 100 } }, 'in-doubt'],

  [`SET a 1 => ${readonly}, GET a => $-1, SET b 1`, {}, 'resend resend resend'],
  ['SET a 1 => -REDIRECT 10.0.0.2:6379', {}, 'resend'],
  ['SET a 1 => -NOREPLICAS Not enough good replicas, SET b 1', {}, 'deliver/resend in-doubt'],
  ['SET a 1 => -NOREPLICAS Not enough good replicas, SET a 2 => +OK!', {}, 'deliver deliver'],
  ['EVAL script 0 => -READONLY by choice!', {}, 'deliver'],
  [
    `SET a 1 => ${readonly}, EVAL read 0 => :1!, WAIT 1 0 => -ERR WAIT cannot be used with replica instances`,
    {},
    'resend resend resend',
  ],
  [`SET a 1 => ${readonly}, SET b 1 => +OK!, SET c 1`, {}, 'deliver deliver in-doubt'],
  [`SET a 1 => ${readonly}, PUBLISH a 1 => :1`, {}, 'resend deliver'],
  [`SET a 1 => ${readonly}, MULTI => +OK, EXEC => *0!, SET b 1`, {}, 'resend resend resend resend'],
  ['EVAL a 0 => -NOREPLICAS Not enough good replicas, SET a 2 => +OK!', {}, 'deliver deliver'],
  [
    'MULTI => +OK, EXEC => -EXECABORT Transaction discarded because of: NOREPLICAS Not enough good replicas, SET a 2 => +OK!',
    {},
    'deliver deliver deliver',
  ],
  ['SET a 1 => -LOADING Redis is loading, SET b 1', {}, 'deliver/resend in-doubt'],

  ['GET a, DEL a, GET a', {}, 'in-doubt in-doubt resend'],
  ['SCAN 0, XREAD STREAMS s 0, PING, DEL a', {}, 'in-doubt in-doubt resend in-doubt'],
  ['INCR a => :1, GET a => $1|1, INCR a => :2', {}, 'in-doubt in-doubt in-doubt'],
  ['GET a => $1|1, INCR a => :2', {}, 'deliver in-doubt'],
  ['INCR a => :1!, GET a => $1|1, INCR a => :2', {}, 'deliver deliver in-doubt'],
  ['EVAL a 0 => -ERR the worker is BUSY now', {}, 'in-doubt'],
  ['INCR a => :1, FCALL f 0 => -APP no', {}, 'in-doubt in-doubt'],
  [
    'INCR a => :1, JSON.SET a => -ERR no, EVALSHA a 0 => -NOSCRIPT no, INCR b => -ERR no',
    {},
    'in-doubt in-doubt resend resend',
  ],
  ['CLIENT SETNAME a', {}, 'resend'],

  ['MULTI => +OK, SET a 1 => +QUEUED, SET b 1', {}, 'deliver deliver resend'],
  ['MULTI => +OK, SET a 1 => +QUEUED, EXEC', {}, 'deliver deliver in-doubt'],
  [`MULTI => +OK, SET a 1 => ${readonly}, EXEC => -EXECABORT previous errors`, {}, 'deliver resend resend'],
  ['MULTI => +OK, EXEC => -EXECABORT previous errors', {}, 'deliver deliver'],
  ['WATCH a => +OK, SET a 1', {}, 'deliver in-doubt'],
  ['MULTI => -NOPERM no, SET a 1 => +OK', {}, 'deliver in-doubt'],
  ['WATCH a => +OK, MULTI => +OK, EXEC => *1|+OK', {}, 'deliver deliver reject'],
  ['WATCH a => +OK, MULTI => +OK, EXEC => *-1', {}, 'deliver deliver deliver'],
])('%s, with %j: %s', (steps, evidence, actions) => {
  expect(plan(parse(steps), evidence)).toBe(actions);
});

test.each([
  ['SET a 1 => +OK', 'reject'],
  ['SET a 1', 'in-doubt'],
])('a durable write is not resent if it is known to have run: %s', (step, action) => {
  const [write = exchangeOf('')] = parse(step);
  write.durable = { confirmation: { status: 'pending' } };
  expect(plan([write], {})).toBe(action);
});

test.each<[steps: string, comparesKeys: boolean, actions: string]>([
  ['GET a, GET b, INCR b', true, 'resend reject reject'],
  ['GET a, GET b, INCR b', false, 'reject reject reject'],
  ['GET a, SET a 1 => +OK!, INCR b', true, 'reject deliver reject'],
  ['GET a, GET b, SET c 1, GET b', true, 'resend reject resend resend'],
  ['GET b => $1|1, SET c 1', true, 'deliver resend'],
  ['SET c 1 => +OK, GET a => $1|1, SET c 2', true, 'resend resend resend'],
  ['GET b, SET c 1', false, 'resend resend'],
])('reads before a write in doubt: %s, with comparesKeys %s', (steps, comparesKeys, actions) => {
  const outcomes = outcomesOf(parse(steps), crash);
  const planned = actionsFor(outcomes, ({ request }) => argsOf(request)[1] !== 'b', comparesKeys);
  expect(planned.map(({ action }) => action).join(' ')).toBe(actions);
});
