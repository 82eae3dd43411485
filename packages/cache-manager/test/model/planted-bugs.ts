// The model must find each of these bugs. Widen an exception only together with a bug that it still finds.

import { vi } from 'vitest';
import { RecentChanges, type UnprovenChanges } from '../../src/journal/recent-changes.ts';
import { StaleKeys } from '../../src/journal/stale-keys.ts';
import { RequestQueue } from '../../src/redis/request-queue.ts';
import { isSingle, type Command } from '../../src/redis/request.ts';
import { WaitingRequests } from '../../src/redis/waiting-requests.ts';
import { sleep } from './deployment.ts';
import type { Variant } from './history.ts';

interface PlantedBug {
  /** `vi.restoreAllMocks()` removes it. */
  readonly plant: () => void;
  readonly violation: RegExp;
  /** Where the search starts, so that it is quick. Default: 1. */
  readonly seed?: number;
  readonly variant?: Variant;
}

/** Replaces a method with one that can call the original. */
function wrap<Target extends Record<Name, (...args: never[]) => unknown>, Name extends string>(
  target: Target,
  name: Name,
  replacement: (
    this: Target,
    original: Target[Name],
    ...args: Parameters<Target[Name]>
  ) => ReturnType<Target[Name]>,
): void {
  const original = target[name];
  vi.spyOn(
    target as Record<string, (...args: Parameters<Target[Name]>) => unknown>,
    name as string,
  ).mockImplementation(function (this: Target, ...args) {
    return replacement.call(this, original.bind(this) as Target[Name], ...args);
  });
}

function afterLoss(change: (changes: UnprovenChanges) => Partial<UnprovenChanges>): () => void {
  return () =>
    wrap(RecentChanges.prototype, 'after', (after, covered) => ({
      ...after(covered),
      ...change(after(covered)),
    }));
}

/** Changes how the operations send a command. */
function sending(
  name: string,
  change: (send: (command: Command) => Promise<unknown>, command: Command) => Promise<unknown>,
): () => void {
  return () =>
    wrap(RequestQueue.prototype, 'request', (request, command, timeoutMs, priority) =>
      isSingle(command) && command[0] === name && priority === undefined
        ? change((changed) => request(changed, timeoutMs), command)
        : request(command, timeoutMs, priority),
    );
}

const oldValue = /returned an old value/;

export const plantedBugs: Readonly<Record<string, PlantedBug>> = {
  'a lost delete is not repeated': {
    seed: 7,
    plant: afterLoss(() => ({ deletes: [] })),
    violation: oldValue,
  },
  'a lost clear() or pattern is not repeated': {
    seed: 13,
    plant: afterLoss(() => ({ ranges: [] })),
    violation: oldValue,
  },
  'a lost set() is not compared': {
    seed: 4,
    plant: afterLoss(() => ({ writes: [] })),
    violation: oldValue,
  },
  'a key is deleted without a comparison': {
    seed: 41,
    plant: afterLoss(({ writes }) => ({
      writes: writes.map(([key, write]) => [key, { ...write, value: undefined }]),
    })),
    violation: /which it had stored and not invalidated/,
  },
  'a failed call does not invalidate its key': {
    plant: () => wrap(StaleKeys.prototype, 'addFailed', () => {}),
    violation: oldValue,
  },
  'a filter deletes the writes that precede its latest failure': {
    variant: 'overflow',
    plant: () =>
      wrap(StaleKeys.prototype, 'addFailed', function (addFailed, key, call) {
        addFailed(key, call);
        for (const range of this.ranges())
          if (range.filter) this.addRange({ ...range, sequence: call.sequence });
      }),
    violation: /which it had stored and not invalidated/,
  },
  'a clear() spares every key once a later write is forgotten': {
    variant: 'overflow',
    plant: () =>
      wrap(RecentChanges.prototype, 'isWrittenAfter', function (isWrittenAfter, key, sequence) {
        return isWrittenAfter(key, sequence) || this.hasForgottenWritesAfter(sequence);
      }),
    violation: /returned an old value after .* clear\(\)$/,
  },
  'the versions of a tag are consecutive': {
    plant: sending('EVAL', (send, command) => send(command.with(4, '{"value":1}'))),
    violation: /of a tag recurred/,
  },
  'waiting requests overtake each other': {
    plant: () => wrap(WaitingRequests.prototype, 'take', (take, priority) => take(priority).toReversed()),
    violation: /ran after \[|returned an old value/,
  },
  'a planned failover does not suspend the timeouts': {
    plant: () =>
      wrap(RequestQueue.prototype, 'setGate', (setGate, gate) => setGate({ ...gate, timeoutsFrom: 0 })),
    violation: /although Redis was available/,
  },
  'a set() is sent with NX': {
    plant: sending('SET', (send, command) => send([...command, 'NX'])),
    violation: /was not stored/,
  },
  'a set() is sent twice': {
    plant: sending('SET', (send, command) => Promise.all([send(command), send(command)])),
    violation: /ran twice/,
  },
  'a delete is sent after it has returned': {
    plant: sending(
      'UNLINK',
      async (send, command) =>
        void sleep(50)
          .then(() => send(command))
          .catch(() => {}),
    ),
    violation: /was not sent/,
  },
};
