import { expect, test } from 'vitest';
import { Pipeline, resp } from './support.ts';

const readOnly = "-READONLY You can't write against a read only replica.";

/** Returns the queued commands, if the server's reply to `EXEC` makes the engine resend the transaction. */
function resendAfter(commands: string, reply: string, chunkSize?: number): string[] | undefined {
  const pipeline = new Pipeline();
  const queued = commands.split(', ');
  // A script that the server has could take the short path.
  pipeline.send(['EVAL s 0']);
  pipeline.receive(resp(':1'));
  pipeline.send(['MULTI', ...queued, 'EXEC']);
  const before = resp(`+OK${'|+QUEUED'.repeat(queued.length)}`);
  const received = pipeline.receive(before + resp(reply), chunkSize);
  const isResent = pipeline.engine.state.kind !== 'ready';
  expect(received).toBe(isResent ? before : before + resp(reply));
  return isResent ? pipeline.engine.requests.head.map(({ command }) => command.name) : undefined;
}

const known = 'EVALSHA a0f1490a20d0211c997b44bc357e1972deab8ae3 0';

test.each<[commands: string, reply: string, isResent: boolean]>([
  [`${known}, ${known}`, `*2|${readOnly}|${readOnly}`, true],
  ['EVAL s 0, EVAL t 0', `*2|${readOnly}|:1`, true],
  ['EVAL s 0, EVAL t 0', `*2|:1|${readOnly}`, false],
  ['EVAL s 0, INCR a', `*2|${readOnly}|:1`, false],
  ['INCR a, EVAL s 0', `*2|${readOnly}|:1`, false],
  ['EVAL s 0', '*1|-READONLY account is frozen', false],
  ['EVAL s 0', `*1|*1|${readOnly}`, false],
])('a transaction of %s with the reply %s is resent: %s', (commands, reply, isResent) => {
  for (const chunkSize of [Infinity, 1])
    expect(resendAfter(commands, reply, chunkSize)).toEqual(isResent ? ['exec'] : undefined);
});

test('a refused transaction is not passed on in parts, because it may be resent', () => {
  const pipeline = new Pipeline();
  pipeline.send(['MULTI', 'EVAL s 0', 'EVAL s 0', 'EXEC']);
  pipeline.receive(resp('+OK|+QUEUED|+QUEUED|*2|-NOREPLICAS Not enough good replicas to write.|$100'));
  pipeline.pass(100);
  expect(pipeline.receive('x')).toBe('');
});
