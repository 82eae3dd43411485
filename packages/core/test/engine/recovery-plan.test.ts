import { expect, test } from 'vitest';
import { classifyServerError } from '../../src/commands/server-errors.ts';
import { Reply, type Exchange } from '../../src/engine/exchange.ts';
import { parseHeader } from '../../src/engine/protocol/header.ts';
import { ReplyQueue } from '../../src/engine/receiving/reply-queue.ts';
import { planRecovery, type Evidence } from '../../src/engine/recovery/plan.ts';
import { mayHaveRun, settle, type SettleOptions } from '../../src/engine/recovery/settle.ts';
import { createSession, exchangeOf, resp } from './support.ts';

const readonly = "-READONLY You can't write against a read only replica.";

/** `command`, or `command => reply`. A `!` marks a reply that was read in time, and `[5 9]` the offsets around a batch. */
function parse(steps: string): Exchange[] {
  return steps.split(', ').map((step) => {
    const [, line = '', before, after, text, isInTime] =
      /^(.*?)(?: \[(\d+) (\d+)\])?(?: => (.*?))?(!)?$/.exec(step) ?? [];
    const exchange = exchangeOf(line);
    if (before)
      Object.assign(exchange.batch, {
        before: { id: 'a', offset: +before },
        after: { id: 'a', offset: Number(after) },
      });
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
  isSafe: (readAt) => readAt === 0,
  willResend: (_, error) => classifyServerError(error) !== undefined,
  wasSilent: false,
  promotedAt: undefined,
  finalOffset: undefined,
};
const silent = { wasSilent: true };
const promoted = { promotedAt: { id: 'a', offset: 100 } };
const idle = { inTransaction: false, isWatching: false };

test.each<[steps: string, evidence: Partial<Evidence>, actions: string]>([
  ['SET a 1 => +OK!, GET a => $-1', {}, 'deliver deliver'],
  ['SET a 1 => +OK', {}, 'in-doubt'],
  ['SET a 1, GET a, PUBLISH a 1, SELECT 1, BLPOP a 0', {}, 'in-doubt resend in-doubt resend in-doubt'],
  ['SET a 1, PUBLISH a 1, BLPOP a 0', silent, 'resend resend resend'],
  ['SET a 1 => +OK, SET b 1', silent, 'in-doubt resend'],
  ['INCR a => -ERR no, BLPOP a 1 => *-1', {}, 'deliver deliver'],
  ['SET a 1 => +OK, GET a => $-1, SELECT 1 => +OK, PUBLISH a 1 => :1', {}, 'in-doubt resend resend deliver'],

  ['SET a 1 [50 100] => +OK', promoted, 'deliver'],
  ['SET a 1 [50 101] => +OK', promoted, 'in-doubt'],
  ['SET a 1 => +OK, SET a 2 [50 80] => +OK', promoted, 'deliver deliver'],
  ['SET a 1 [100 130] => +OK, SET a 2 => +OK', promoted, 'resend resend'],
  ['SET a 1 [100 130] => +OK, SET b 1 [100 130]', promoted, 'resend resend'],
  ['SET a 1 [50 100] => +OK', { promotedAt: { id: 'another', offset: 100 } }, 'in-doubt'],
  ['SET a 1 => +OK', { ...promoted, finalOffset: { id: 'a', offset: 100 } }, 'deliver'],
  ['SET a 1 => +OK', { ...promoted, finalOffset: { id: 'a', offset: 101 } }, 'in-doubt'],

  [`SET a 1 => ${readonly}, GET a => $-1, SET b 1`, {}, 'resend resend resend'],
  ['SET a 1 => -REDIRECT 10.0.0.2:6379', {}, 'resend'],
  ['SET a 1 => -NOREPLICAS Not enough good replicas, SET b 1', {}, 'resend in-doubt'],
  ['SET a 1 => -NOREPLICAS Not enough good replicas, SET a 2 => +OK!', {}, 'deliver deliver'],
  ['EVAL script 0 => -READONLY by choice', {}, 'deliver'],

  ['MULTI => +OK, SET a 1 => +QUEUED, SET b 1', {}, 'deliver deliver resend'],
  ['MULTI => +OK, SET a 1 => +QUEUED, EXEC', {}, 'deliver deliver in-doubt'],
  [`MULTI => +OK, SET a 1 => ${readonly}, EXEC => -EXECABORT previous errors`, {}, 'deliver resend resend'],
  ['MULTI => -NOPERM no, SET a 1 => +OK', {}, 'deliver in-doubt'],
  ['WATCH a => +OK, MULTI => +OK, EXEC => *1|+OK', {}, 'deliver deliver reject'],
  ['WATCH a => +OK, MULTI => +OK, EXEC => *-1', {}, 'deliver deliver deliver'],
])('%s, with %j: %s', (steps, evidence, actions) => {
  expect(planRecovery(parse(steps), idle, { ...crash, ...evidence }).join(' ')).toBe(actions);
});

test('a durable write that has run is never resent', () => {
  const [write = exchangeOf('')] = parse('SET a 1 => +OK');
  write.durable = { confirmation: { status: 'pending' } };
  expect(planRecovery([write], idle, crash)).toEqual(['reject']);
});

function settled(exchanges: readonly Exchange[], policy: SettleOptions['policy']) {
  const replies = new ReplyQueue(createSession());
  const options = { policy, isDurable: false, reason: 'The master changed' };
  const requests = settle(exchanges, planRecovery(exchanges, idle, crash), replies, options);
  const short = (reply: Buffer | undefined): string =>
    String(reply ?? '').replaceAll(/ switchmaster.*|\r\n/g, '');
  return {
    now: short(replies.takeOutput()),
    later: requests.map(({ command, retry }) => short(retry?.reply) || command.name),
    notRun: requests.length - 1 - requests.findLastIndex(mayHaveRun),
  };
}

test.each<[SettleOptions['policy'], ReturnType<typeof settled>]>([
  ['resend', { now: '+OK', later: ['incr', ':1', 'get', 'decr', 'ping'], notRun: 1 }],
  ['keep', { now: '+OK', later: ['incr', ':1', 'get', 'decr', 'ping'], notRun: 1 }],
  ['reject', { now: '+OK-IN_DOUBT:1', later: ['get', '-IN_DOUBT', 'ping'], notRun: 1 }],
])('with the policy %s, replies keep their order', (policy, expected) => {
  expect(
    settled(parse('SET a 1 => +OK!, INCR a => :2, PUBLISH a 1 => :1, GET a, DECR a, PING'), policy),
  ).toEqual(expected);
});

test('a command that loses its connection again and again is rejected in the end', () => {
  const exchanges = parse('INCR a');
  const outcomes = Array.from({ length: 17 }, () => settled(exchanges, 'resend').now);
  expect(outcomes.indexOf('-IN_DOUBT')).toBe(16);
});
