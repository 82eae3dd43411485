import { expect, test } from 'vitest';
import { Pipeline, request, resp } from './support.ts';

test.each<[before: string, pending: string, later: string, sent: string]>([
  ['SET a 1', 'WAIT 1 0, WAITAOF 1 0 0', 'WAIT 1 0', 'PING, PING, WAIT 1 0'],
  ['SET a 1', 'SET b 1, WAIT 1 0', '', 'SET b 1, PING'],
  ['GET a', 'SET a 1, WAIT 1 0', '', 'SET a 1, WAIT 1 0'],
  ['SET a 1, WAIT 1 0', 'WAIT 1 0', '', 'WAIT 1 0'],
  ['SET a 1, WAIT 2 9', 'WAIT 2 9', '', 'PING'],
  ['SET a 1', 'MULTI, WAIT 1 0, EXEC, WAIT 1 0', '', 'MULTI, WAIT 1 0, EXEC, PING'],
  ['SET a 1', '', 'GET a, WAIT 1 0, WAIT 1 0', 'GET a, PING, WAIT 1 0'],
  ['SET a 1', '', 'SET a 2, WAIT 1 0', 'SET a 2, WAIT 1 0'],
])(
  'after %s and a loss with [%s] pending, and then [%s], the server gets %s',
  (before, pending, later, sent) => {
    const list = (lines: string): string[] => lines.split(', ').filter(Boolean);
    const pipeline = new Pipeline();
    pipeline.receive(
      resp(
        pipeline
          .send(list(before))
          .map(() => ':1')
          .join('|'),
      ),
    );
    const queued = list(pending).map(request);
    pipeline.session.unconfirmedWrites.lost(queued);
    expect(new Pipeline(pipeline.session).send([...queued, ...list(later)])).toEqual(list(sent));
  },
);

test('a WAIT or WAITAOF that must fail reports no replicas', () => {
  const pipeline = new Pipeline();
  pipeline.send(['SET a 1']);
  pipeline.receive(resp('+OK'));
  const waits = ['WAIT 1 0', 'WAITAOF 1 0 0'].map(request);
  pipeline.session.unconfirmedWrites.lost(waits);
  pipeline.send(waits);
  expect(pipeline.receive(resp('+PONG|+PONG'))).toBe(resp(':0|*2|:0|:0'));
});
