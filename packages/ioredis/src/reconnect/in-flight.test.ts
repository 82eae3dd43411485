import { blockedMs, maxResends } from '@switchmaster/core/internal';
import { expect, test, vi } from 'vitest';
import type { Client, Command, QueuedCommand } from '../internals.ts';
import { settleInFlight } from './in-flight.ts';

interface FakeCommand extends Command {
  /** The code or the message of its rejection. */
  error?: string;
}

function commandOf(line: string, inTransaction = false): FakeCommand {
  const [name, ...args] = line.split(' ');
  const reject = ({ code, message }: NodeJS.ErrnoException): void => void (command.error = code ?? message);
  const command = { name, args, inTransaction, reject } as unknown as FakeCommand;
  return command;
}

/** Closes a connection that has these commands in flight. Returns the names of those that the next one gets. */
function lose(commands: readonly Command[], unsent: number, options: object): string[] {
  const inFlight = commands.map((command) => ({ command, select: 0 }));
  const offlineQueue: Pick<QueuedCommand, 'command'>[] = [];
  const client = {
    options,
    stream: { unsent },
    prevCommandQueue: Object.assign(inFlight, { toArray: () => [...inFlight] }),
    offlineQueue,
    // ioredis rejects a command that it can neither send nor queue.
    sendCommand: (command: Command) => command.reject(new Error('not writeable')),
  };
  settleInFlight(client as unknown as Client);
  return [...inFlight, ...offlineQueue].map(({ command }) => command.name);
}

const resending = { autoResendUnfulfilledCommands: true };

test.each([
  [['incr', 'decr', 'set'], 2, ['decr', 'set']],
  [['incr', 'decr'], 3, ['incr', 'decr']],
  [['incr', 'multi', 'decr', 'exec'], 1, ['multi', 'decr', 'exec']],
  [['incr', 'MULTI', 'decr', 'EXEC'], 1, ['MULTI', 'decr', 'EXEC']],
  [['multi', 'decr', 'exec'], 0, []],
  [['multi', 'discard', 'incr'], 0, []],
  [['multi', 'incr', 'exec', 'multi', 'decr'], 0, ['multi', 'decr']],
  [['incr', 'subscribe', 'psubscribe', 'quit'], 0, ['subscribe', 'psubscribe', 'quit']],
])(
  'without resending, %j with %i unsent continues with %j, and the rest is in doubt',
  (lines, unsent, kept) => {
    const commands = lines.map((line) => commandOf(line));
    expect(lose(commands, unsent, { enableOfflineQueue: true })).toEqual(kept);
    expect(commands.flatMap(({ error }) => error ?? [])).toEqual(
      Array(lines.length - kept.length).fill('IN_DOUBT'),
    );
  },
);

test('without resending and an offline queue, an unsent write is rejected', () => {
  const commands = [commandOf('incr'), commandOf('decr')];
  expect(lose(commands, 1, {})).toEqual([]);
  expect(commands.map(({ error }) => error)).toEqual(['IN_DOUBT', 'not writeable']);
});

test.each([
  ['was sent', 0, false, []],
  ['was not sent', 1, false, ['client']],
  ['is part of a transaction', 0, true, ['client']],
])('a command that controls the server and %s', (_, unsent, inTransaction, resent) => {
  expect(lose([commandOf('client kill', inTransaction)], unsent, resending)).toEqual(resent);
});

test.each([
  ['incr', [0], 'LOADING Redis is loading', 'IN_DOUBT'],
  ['incr', [0, 1], 'LOADING Redis is loading', 'IN_DOUBT'],
  ['incr', [1, 0], 'LOADING Redis is loading', 'IN_DOUBT'],
  ['incr', [1], 'LOADING Redis is loading', 'LOADING Redis is loading'],
  ['incr', [0], 'WRONGTYPE key', 'WRONGTYPE key'],
  ['get', [0], 'LOADING Redis is loading', 'LOADING Redis is loading'],
])('%s, after losses with %j unsent, reports "%s" as "%s"', (name, losses, refusal, error) => {
  const command = commandOf(name);
  for (const unsent of losses) lose([command], unsent, resending);
  command.reject(new Error(refusal));
  expect(command.error).toBe(error);
});

test.each([
  ['get', blockedMs + 1, 'IN_DOUBT'],
  ['blpop', blockedMs, 'IN_DOUBT'],
  ['blpop', blockedMs + 1, undefined],
])(
  'a write behind %s, whose connection is lost every %i ms, gets the error %s',
  (name, intervalMs, error) => {
    using now = vi.spyOn(performance, 'now');
    const [first, write] = [commandOf(name), commandOf('incr')];
    for (let resends = 0; resends <= maxResends; resends++) {
      expect(write.error).toBeUndefined();
      now.mockReturnValue(resends * intervalMs);
      lose([first, write], 0, resending);
    }
    expect([first.error, write.error]).toEqual([error, error]);
  },
);
