import { describe, expect, test } from 'vitest';
import { Pipeline, resp } from './support.ts';

describe('replication offsets', () => {
  const query = 'INFO replication';

  function info(role: string, offset: number): string {
    const text = resp(`role:${role}|master_replid:f00d|master_repl_offset:${offset}`);
    return `$${text.length}|${text}`;
  }

  function expectingPromotion(): Pipeline {
    return Object.assign(new Pipeline(), { isPromotionExpected: true });
  }

  test('are queried after every 16 commands while a promotion is expected', () => {
    const sent = expectingPromotion().send(Array<string>(33).fill('SET a 1'));
    expect(sent.flatMap((line, at) => (line === query ? [at] : []))).toEqual([0, 17, 34, 36]);
  });

  test('enclose a whole transaction, and count only if a master reports them', () => {
    const pipeline = expectingPromotion();
    pipeline.send(['MULTI', 'EVAL a 0', 'EXEC', 'SET a 1']);
    const exchanges = pipeline.main.reader.inFlight.toArray().filter(({ onReply }) => !onReply);
    pipeline.receive(
      resp(`${info('master', 10)}|+OK|+QUEUED|*1|:1|${info('master', 20)}|+OK|${info('slave', 30)}`),
    );
    const [before, after] = [10, 20].map((offset) => ({ id: 'f00d', offset }));
    expect(exchanges.map(({ offsets }) => offsets)).toEqual([
      { before, after },
      { before, after },
      { before, after },
      { before: after, after: undefined },
    ]);
  });

  test('are queried again after an error that is not permanent', () => {
    const pipeline = expectingPromotion();
    pipeline.send(['SET a 1']);
    pipeline.receive(resp('-BUSY script|-BUSY script|-BUSY script'));
    expect(pipeline.send(['SET a 1'])).toEqual([query, 'SET a 1', query]);
  });
});

describe('XREAD', () => {
  const read = 'XREAD BLOCK 0 STREAMS s $';
  const query = 'XREVRANGE s + - COUNT 1';

  test.each(['XREAD STREAMS block $', 'XREAD BLOCK 0 STREAMS $ 0', `MULTI, ${read}`])(
    'needs the last ID only if it can block with `$`, unlike %s',
    (commands) => {
      expect(new Pipeline().send(commands.split(', '))).toEqual(commands.split(', '));
    },
  );

  test.each([
    ['-NOPERM no', [read]],
    ['-WRONGTYPE no', [query, read]],
  ])('stops querying the last ID only if that is denied: %s', (reply, sent) => {
    const pipeline = new Pipeline();
    pipeline.send([read]);
    pipeline.receive(resp(`${reply}|*-1`));
    expect(pipeline.send([read])).toEqual(sent);
  });
});

describe('a scan', () => {
  /** Returns the cursor of a scan that has restarted on seven servers, and a pipeline on yet another one. */
  function restartedTooOften(): [Pipeline, string] {
    const pipeline = new Pipeline();
    let cursor = '0';
    for (const server of 'BCDEFGHI') {
      pipeline.send([`SCAN ${cursor}`]);
      cursor = pipeline.receive(resp('*2|$1|5|*0')).split('\r\n')[2] ?? '';
      pipeline.move(server);
    }
    return [pipeline, cursor];
  }

  test('that restarts too often is rejected', () => {
    const [pipeline, cursor] = restartedTooOften();
    expect(pipeline.send([`SCAN ${cursor}`])).toEqual(['PING']);
    expect(pipeline.receive(resp('+PONG'))).toMatch(/^-SCAN_INTERRUPTED [^\n]*\n$/);
  });

  test('that is rejected inside a transaction aborts it', () => {
    const [pipeline, cursor] = restartedTooOften();
    expect(pipeline.send(['MULTI', `SCAN ${cursor}`, 'EXEC'])).toEqual(['MULTI', 'GET', 'EXEC']);
  });

  test("without a cursor gets the server's error", () => {
    const pipeline = new Pipeline();
    expect(pipeline.send(['HSCAN key'])).toEqual(['HSCAN key']);
    expect(pipeline.receive(resp('-ERR wrong number'))).toBe(resp('-ERR wrong number'));
  });

  test('marks a cursor of ten digits', () => {
    const pipeline = new Pipeline();
    pipeline.send(['SCAN 0']);
    expect(pipeline.receive(resp('*2|$10|1000000000|*0'))).toMatch(/^\*2\r\n\$\d+\r\n\d{12,}\r\n/);
  });

  test('in a transaction leaves other replies alone, even if they look like its own', () => {
    const pipeline = new Pipeline();
    const replies = resp('+OK|+QUEUED|+QUEUED|*2|*2|$1|5|$1|6|*2|$1|0|*0');
    pipeline.send(['MULTI', 'MGET a b', 'SCAN 0', 'EXEC']);
    expect(pipeline.receive(replies)).toBe(replies);
  });
});

describe('a blocking command in a hold', () => {
  function held(): Pipeline {
    const pipeline = new Pipeline({ blockingGraceMs: 400 });
    pipeline.dispatch({ type: 'hold', connection: pipeline.main });
    return pipeline;
  }

  test('counts its timeout from its own arrival', () => {
    const pipeline = held();
    pipeline.send(['GET a', 'BLPOP list 5']);
    pipeline.pass(2000);
    pipeline.send(['BLPOP list 5']);
    expect(pipeline.move()).toEqual(['GET a', 'BLPOP list 3', 'BLPOP list 5']);
  });

  test('is sent after its timeout if it is WAIT, whose reply cannot be null', () => {
    const pipeline = held();
    pipeline.send(['WAIT 1 100']);
    pipeline.pass(2000);
    expect(pipeline.move().at(-1)).toMatch(/^WAIT 1 [1-9]$/);
  });

  test("is sent as it is if its timeout is invalid, so that the client gets the server's error", () => {
    const pipeline = held();
    pipeline.send(['BLPOP list soon']);
    expect(pipeline.move()).toEqual(['BLPOP list soon']);
  });
});
