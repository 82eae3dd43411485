import { describe, expect, test } from 'vitest';
import { durableExceptions, exceptions, type Exception, type Loss } from './exceptions.ts';

/** The facts that these exceptions read. Times are in milliseconds. */
interface History {
  readonly denied: readonly ('SENTINEL MASTER' | 'WAIT')[];
  readonly client?: 'stream' | 'factory';
  /** When the resolver turned to a master. */
  readonly movedAt?: readonly number[];
  readonly stall?: readonly [from: number, to: number];
  /** The node that ran the write. */
  readonly node?: string;
  /** Whether a failover had promoted that node. */
  readonly wasPromoted?: boolean;
  readonly ranAt: number;
  readonly repliedAt?: number;
  /** When a second failover promotes A again. */
  readonly returnsAt?: number;
  readonly isUnreplicated?: boolean;
}

type Row = readonly [title: string, change: Partial<History>, isAllowed: boolean];

/** A write that is lost in a failover from A to B, which starts at 1000, promotes at 1200 and is announced at 2000. */
function lossOf(history: History): Loss {
  const {
    denied,
    client = 'stream',
    movedAt = [0],
    stall,
    ranAt,
    repliedAt = ranAt + 1,
    returnsAt,
  } = history;
  const nodeA = { name: 'A' };
  const failover = { master: 'A', startedAt: 1000, announcedAt: 2000 };
  const next = { node: { name: 'B' }, at: 1200, lagMs: 0, failover };
  const world = {
    setup: { deniesSentinelMaster: denied.includes('SENTINEL MASTER'), deniesWait: denied.includes('WAIT') },
    promotions: returnsAt === undefined ? [next] : [next, { node: nodeA, at: returnsAt }],
  };
  const node = history.node === undefined ? nodeA : { name: history.node };
  const loss: object = {
    simulation: { world, movedAt, process: { stops: stall ? [{ from: stall[0], to: stall[1] }] : [] } },
    write: { writer: { setup: { client } } },
    run: { node, at: ranAt, readAt: ranAt, lineage: history.wasPromoted ? [{ node }] : [] },
    repliedAt,
    next,
    isUnreplicated: history.isUnreplicated ?? false,
  };
  return loss as Loss;
}

/** Checks that the exception allows `history`, and judges each change of it as its row says. */
function judges(list: readonly Exception[], id: string, history: History, rows: readonly Row[]): void {
  const exception = list.find((one) => one.id === id);
  test.each<Row>([['the history is as in the manual', {}, true], ...rows])(
    `judges ${id}, if %s`,
    (_, change, isAllowed) => {
      expect(exception?.allows(lossOf({ ...history, ...change }))).toBe(isAllowed);
    },
  );
}

describe.each([
  ['a write', exceptions],
  ['a durable write', durableExceptions],
])('for %s of a resolver that starts during a failover', (_, list) => {
  const history: History = { denied: ['SENTINEL MASTER'], movedAt: [1100], ranAt: 1500 };
  judges(list, 'loss-start-without-permission', history, [
    ['a stall has left the announcement unread', { stall: [1900, 5000], ranAt: 5010 }, true],
    ['there was time to read it after the stall', { stall: [1900, 5000], ranAt: 5100 }, false],
    ['only WAIT is denied', { denied: ['WAIT'] }, false],
    ['the resolver started before the failover', { movedAt: [900] }, false],
    ['the write ran long after the announcement', { ranAt: 2800 }, false],
    ['the failover replaced another node', { node: 'C' }, false],
  ]);
});

describe('for a stall that lasts into the next failover', () => {
  const history: History = {
    denied: ['SENTINEL MASTER'],
    wasPromoted: true,
    stall: [100, 1050],
    movedAt: [0, 1100],
    ranAt: 1500,
  };
  judges(exceptions, 'loss-stall-between-failovers', history, [
    ['only WAIT is denied', { denied: ['WAIT'] }, false],
    ['there was no earlier failover', { wasPromoted: false }, false],
    ['the stall was short', { stall: [500, 1050] }, false],
    ['the stall ended long before the move', { stall: [100, 900], movedAt: [0, 1700], ranAt: 1800 }, false],
    ['the resolver moved before the failover', { stall: [100, 900], movedAt: [0, 950] }, false],
    ['the write ran long after the announcement', { ranAt: 2800 }, false],
  ]);
});

describe('for a stall from the promotion until after its announcement', () => {
  const history: History = { denied: ['SENTINEL MASTER'], stall: [1100, 5000], ranAt: 5049 };
  judges(exceptions, 'loss-stall-without-permission', history, [
    ['only WAIT is denied', { denied: ['WAIT'] }, false],
    ['the process has run for 50 ms after the stall', { ranAt: 5050 }, false],
    ['it had run for 50 ms between the promotion and the stall', { stall: [1250, 5000], ranAt: 5001 }, false],
    ['the stall ended before the announcement', { stall: [1100, 1900], ranAt: 1910 }, false],
    ['the failover replaced another node', { node: 'C' }, false],
  ]);
});

describe('for a master that is replaced and promoted again during a stall', () => {
  const history: History = {
    denied: ['WAIT'],
    stall: [900, 30_000],
    ranAt: 1300,
    returnsAt: 20_000,
    repliedAt: 30_001,
  };
  judges(exceptions, 'loss-master-returns-in-stall', history, [
    ['a stream lacks only SENTINEL MASTER', { denied: ['SENTINEL MASTER'] }, false],
    ['another client lacks SENTINEL MASTER', { client: 'factory', denied: ['SENTINEL MASTER'] }, true],
    ['another client lacks only WAIT', { client: 'factory' }, false],
    ['the stall ended before the second promotion', { stall: [900, 19_000] }, false],
    ['the reply was read before the second promotion', { stall: [1400, 30_000], repliedAt: 1301 }, false],
    ['the write ran after the second promotion', { ranAt: 21_000 }, false],
    ['another node was promoted', { node: 'C' }, false],
  ]);
});

describe('for a write that the promoted replica has not received', () => {
  const history: History = { denied: ['WAIT'], isUnreplicated: true, ranAt: 1190 };
  judges(exceptions, 'loss-missing-permission', history, [
    ['only SENTINEL MASTER is denied', { denied: ['SENTINEL MASTER'] }, false],
    ['the write ran after the promotion', { isUnreplicated: false, ranAt: 1210 }, false],
  ]);
});
