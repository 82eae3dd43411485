import { describe, expect, test } from 'vitest';
import type { Command } from '../internals.ts';
import { attachRewriter, timeoutRewriter } from './rewrite.ts';

/** A connection to a server of its own. */
let ports = 6379;
const connect = (): object => ({ remoteAddress: '10.0.0.1', remotePort: ports++ });

interface Given extends Command {
  /** What is written to a connection, without the protocol. */
  on(connection: object): string;
}

/** A client that gives its commands as ioredis does: before each one is written, the first time and again. */
function clientOf(): (line: string, inTransaction?: boolean) => Given {
  const client = {};
  return (line, inTransaction = false) => {
    const [name = '', ...args] = line.split(' ');
    const settled: Partial<Command> = {};
    const promise = new Promise((resolve, reject) => Object.assign(settled, { resolve, reject }));
    const command: Given = Object.create({
      toWritable(this: Command): string {
        return [this.name, ...this.args].join(' ');
      },
    }) as Given;
    Object.assign(command, { name, args, inTransaction, promise, ...settled });
    command.on = (connection) => {
      attachRewriter(client, command);
      const text = String(command.toWritable(connection));
      return text.startsWith('*') ? (text.split('\r\n')[2] ?? '') : text;
    };
    return command;
  };
}

describe('a transaction that is sent command by command', () => {
  test.each(['multi', 'MULTI'])('%s: ends on the connection on which it began', async (multi) => {
    const give = clientOf();
    const [old, next] = [connect(), connect()];
    expect(give(multi).on(old)).toBe(multi);
    expect(give('decr a').on(old)).toBe('decr a');
    const rest = ['incr b', 'exec'].map((line) => give(line));
    expect(rest.map((command) => command.on(next))).toEqual(['ping', 'ping']);
    for (const command of rest) command.resolve('PONG');
    for (const { promise } of rest) await expect(promise).rejects.toThrow(/^EXECABORT/);
    expect(['incr b', 'multi', 'incr b', 'exec'].map((line) => give(line).on(next))).toEqual([
      'incr b',
      'multi',
      'incr b',
      'exec',
    ]);
  });

  test('goes to the next server whole if nothing of it was answered', () => {
    const give = clientOf();
    const lines = ['multi', 'incr a', 'exec'];
    const commands = lines.map((line) => give(line));
    for (const connection of [connect(), connect()])
      expect(commands.map((command) => command.on(connection))).toEqual(lines);
  });

  test('is none if the server refuses MULTI', async () => {
    const give = clientOf();
    const multi = give('multi');
    multi.on(connect());
    multi.reject(new Error('NOPERM'));
    await expect(multi.promise).rejects.toThrow('NOPERM');
    expect(give('incr a').on(connect())).toBe('incr a');
  });

  test('does not bind a pipeline with a transaction of its own', () => {
    const give = clientOf();
    give('multi', true).on(connect());
    expect(give('incr a', true).on(connect())).toBe('incr a');
  });
});

describe('a command that waits', () => {
  test.each([
    ['bzpopmin key 5', 'bzpopmin key 3.5'],
    ['blpop key other 5', 'blpop key other 3.5'],
    ['blmpop 5 1 key LEFT', 'blmpop 3.5 1 key LEFT'],
    ['xread COUNT 1 BLOCK 5000 STREAMS s $', 'xread COUNT 1 BLOCK 3500 STREAMS s $'],
    ['bzpopmin key 1', 'bzpopmin key 0.001'],
    ['bzpopmin key 0', 'bzpopmin key 0'],
    ['xread STREAMS s 0', 'xread STREAMS s 0'],
  ])('%s is given again as %s after 1.5 s', (line, later) => {
    const [name = '', ...args] = line.split(' ');
    let now = 0;
    const rule = timeoutRewriter({ name, args } as unknown as Command, () => now);
    rule({});
    expect([name, ...args].join(' ')).toBe(line);
    now = 1500;
    rule({});
    expect([name, ...args].join(' ')).toBe(later);
  });
});
