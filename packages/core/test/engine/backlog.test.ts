import { expect, test } from 'vitest';
import { RequestQueue } from '../../src/engine/sending/request-queue.ts';
import { TestDriver } from './support.ts';

const count = 20_000;

/** Each of these leaves a read unanswered on A, so that it is requeued in front of the backlog. */
const failovers: Record<string, (driver: TestDriver) => void> = {
  'a planned failover'(driver) {
    driver.dispatch({ type: 'hold', connection: driver.main });
    driver.countMove();
    driver.dispatch({ type: 'move', connection: driver.main });
  },
  'a lossy failover'(driver) {
    driver.countMove({ isLossy: true, wasMasterDown: true });
    driver.dispatch({ type: 'move', connection: driver.main });
  },
  'a failover after end()'(driver) {
    driver.safeUntil = driver.now;
    driver.dispatch({ type: 'hold', connection: driver.main });
    driver.dispatch({ type: 'end' });
    driver.countMove();
    driver.dispatch({ type: 'move', connection: driver.main });
  },
};

test.each(Object.entries(failovers))('a backlog stays unparsed through %s', (_, failOver) => {
  const driver = new TestDriver();
  const { requests } = driver.engine;
  driver.open('A');
  driver.write(Buffer.from('GET a\r\n'));
  driver.isCongested = true;
  driver.write(Buffer.from('INCR a\r\n'.repeat(count)));
  failOver(driver);
  driver.pass(2000);
  driver.open('B');
  expect(driver.main).toBe(driver.connection('B'));
  expect(driver.engine.state.kind).toBe('ready');
  expect(requests.held.commands).toBe(count + 1);
  expect(requests.head.length).toBeLessThanOrEqual(2);
});

test('so it does if the arrivals of blocking commands are recorded', () => {
  const queue = new RequestQueue(true);
  queue.append(Buffer.from('GET a\r\n'.repeat(count) + 'BLPOP a 1\r\nBLPOP'), false, 10);
  queue.append(Buffer.from(' b 1\r\n'), false, 20);
  queue.backdateBlocking();
  queue.append(Buffer.from('BLPOP c 1\r\n'), false, 30);
  expect(queue.head).toEqual([]);
  const pops = (): unknown[] => [0, 1, 2].map((at) => queue.at(count + at)?.timeoutFrom);
  expect(pops()).toEqual([10, 20, undefined]);
  queue.backdateBlocking();
  expect(pops()).toEqual([10, 20, 30]);
});
