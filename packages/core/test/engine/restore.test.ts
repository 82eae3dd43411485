import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { ScanCursors } from '../../src/connection/scan-cursors.ts';
import { argsOf } from '../../src/engine/protocol/request.ts';
import { createSession, nextSession, type Result, type Session } from '../../src/engine/session/session.ts';
import {
  confirmationsOf,
  noSubscriptions,
  subscriptionCommands,
  withSubscription,
} from '../../src/engine/session/subscriptions.ts';
import { sentCommands } from '../../src/engine/session/transaction.ts';
import type { Credentials } from '../../src/auth/credentials.ts';
import { Pipeline, request, resp, TestDriver } from './support.ts';

function sessionAfter(lines: readonly string[], isStrict: boolean = false): Session {
  const first = createSession({ sharesCredentials: true, isStrict });
  return lines.reduce((session, line) => nextSession(session, request(line), 'succeeded'), first);
}

function closingError(driver: TestDriver): Error | undefined {
  return driver.take().find((effect) => effect.type === 'close')?.error;
}

test.each<[login: string, credentials: Credentials, replayed: string]>([
  ['AUTH old', { password: 'new' }, 'AUTH new'],
  ['AUTH app old', { username: 'app', password: 'new' }, 'AUTH app new'],
  ['AUTH app same', { username: 'other', password: 'same' }, 'AUTH other same'],
  ['AUTH default same', { password: 'same' }, 'AUTH default same'],
  ['AUTH app old', { username: 'app' }, 'AUTH app old'],
])('with `replacesUser`, %s and the credentials %j become %s', (login, credentials, replayed) => {
  const pipeline = new Pipeline({ replacesUser: true, credentials });
  pipeline.send(['SELECT 1', login]);
  pipeline.receive(resp('+OK|+OK'));
  expect(pipeline.move()).toEqual([replayed, 'SELECT 1']);
});

test("a client never gets a connection that has kept the resolver's password", () => {
  const driver = new TestDriver({ shareCredentials: false });
  const cursors = new ScanCursors({ remoteAddress: 'A', remotePort: 6379 });
  const peer = { address: undefined, server: 'A', cursors, isAuthenticated: true };
  for (let attempt = 0; attempt < 2; attempt++) {
    const connection = driver.takeDial('master');
    driver.dispatch({ type: 'connected', connection, peer, credentials: undefined });
    driver.read(connection, resp('+RESET|+PONG'));
  }
  expect(closingError(driver)).toMatchObject({ code: 'AUTH_REFUSED' });
});

test("the error of a replay has the command and the server's code, but no argument", () => {
  const pipeline = new Pipeline();
  pipeline.send(['hello 3']);
  pipeline.receive(resp('%0'));
  pipeline.dispatch({ type: 'move', connection: pipeline.main });
  pipeline.open('B');
  pipeline.read(pipeline.connection('B'), resp("-ERR unknown command, with args beginning with: 'secret'"));
  const error = closingError(pipeline);
  expect(error?.message).toMatch(/: HELLO failed with ERR\.$/);
  expect(inspect(error)).not.toContain('secret');
});

test.each<[before: string[], line: string, result: Result, replayed: string[] | undefined]>([
  [[], 'SELECT 1', 'rejected', undefined],
  [['MULTI'], 'WATCH a', 'rejected', ['GET']],
  [['MULTI'], 'MULTI', 'rejected', ['GET']],
])('a rejection aborts a transaction, but opens none: %j, %s', (before, line, result, replayed) => {
  const { transaction } = nextSession(sessionAfter(before), request(line), result);
  expect(transaction && sentCommands(transaction).map((one) => argsOf(one).join(' '))).toEqual(replayed);
});

test('a strict session stops recording settings when it has too many to move', () => {
  const first = sessionAfter(['SELECT 1'], true);
  const entries = Array.from({ length: 1000 }, () => first.settings.entries).flat();
  let session: Session = { ...first, settings: { ...first.settings, entries } };
  for (const line of ['READONLY', 'HELLO 3']) session = nextSession(session, request(line), 'succeeded');
  expect(session.settings.entries).toHaveLength(1001);
});

test.each([
  [['CLIENT TRACKING ON BCAST'], true],
  [['CLIENT TRACKING ON BCAST PREFIX a'], true],
  [['CLIENT NO-EVICT on', 'SELECT 1'], false],
])('after %j, the client uses client-side caching: %s', (lines, isTracking) => {
  expect(sessionAfter(lines).settings.isTracking).toBe(isTracking);
});

test.each([
  ['SUBSCRIBE ab, SUBSCRIBE ab, UNSUBSCRIBE other', 'SUBSCRIBE ab', 1, 2],
  ['SUBSCRIBE ab cde, UNSUBSCRIBE ab', 'SUBSCRIBE cde', 1, 3],
  ['SUBSCRIBE a b, PSUBSCRIBE a, SSUBSCRIBE a, UNSUBSCRIBE', 'PSUBSCRIBE a, SSUBSCRIBE a', 2, 2],
])('%s leaves %s', (lines, replayed, size, bytes) => {
  const { subscriptions } = sessionAfter(lines.split(', '));
  expect(subscriptionCommands(subscriptions).map((args) => args.join(' '))).toEqual(replayed.split(', '));
  expect([subscriptions.size, subscriptions.bytes]).toEqual([size, bytes]);
});

test.each([
  ['SUBSCRIBE x y', 2],
  ['UNSUBSCRIBE', 3],
  ['PUNSUBSCRIBE', 1],
])('with three channels, %s gets %i confirmations', (line, count) => {
  const subscriptions = withSubscription(noSubscriptions, ['SUBSCRIBE', 'a', 'b', 'c']);
  expect(confirmationsOf(subscriptions, line.split(' '))).toBe(count);
});
