import { expect, it } from 'vitest';
import { encode, wordsOf, endOfCommand } from '../wire/command.ts';
import { beginningOf } from '../wire/reply.ts';
import { Scripts } from './scripts.ts';
import { Session, type Verdict } from './session.ts';

/** `> …`: the client says it, and it leaves. `< …`: the server does. */
type Step = `> ${string}` | `< ${string}`;

interface History {
  readonly title: string;
  readonly steps: readonly Step[];
}

interface Moving extends History {
  /** What the next server is told. */
  readonly told?: readonly string[];
}

const servers = [1, 2].map((n) => ({ remoteAddress: `10.0.0.${n}`, remotePort: 6379 })) as [Server, Server];
type Server = Parameters<Session['introduce']>[0];

const moving: readonly Moving[] = [
  { title: 'nothing was said', steps: [] },
  { title: 'all is answered', steps: ['> SET a 1', '> GET a', '< +OK', '< $1'] },
  {
    title: 'the server knows who it is',
    steps: [
      '> AUTH app secret',
      '> HELLO 3 SETNAME worker',
      '> CLIENT SETINFO LIB-NAME redis-py',
      '> CLIENT SETINFO LIB-VER 5',
      '> SELECT 3',
      '> SELECT 4',
      '> CLIENT SETNAME other',
      '> CLIENT GETNAME',
      ...answers(8),
    ],
    told: [
      'AUTH app secret',
      'HELLO 3',
      'SELECT 4',
      'CLIENT SETNAME other',
      'CLIENT SETINFO LIB-NAME redis-py',
      'CLIENT SETINFO LIB-VER 5',
    ],
  },
  {
    title: 'HELLO says all at once',
    steps: ['> HELLO 3 AUTH app secret SETNAME worker', '< %7', '> HELLO', '< %7'],
    told: ['AUTH app secret', 'HELLO 3', 'CLIENT SETNAME worker'],
  },
  { title: 'what was refused has not happened', steps: ['> AUTH wrong', '< -WRONGPASS', '> FOO', '< -ERR'] },
  { title: 'all was taken back', steps: ['> SELECT 1', '> RESET', '< +OK', '< +RESET'], told: ['RESET'] },
  {
    title: 'it is subscribed on RESP2',
    steps: [
      '> SUBSCRIBE a b',
      '< *3 subscribe',
      '< *3 message',
      '< *3 subscribe',
      '> PING',
      '< *3 message',
      '< *2 pong',
    ],
    told: ['SUBSCRIBE a b'],
  },
  {
    title: 'it is subscribed on RESP3',
    steps: ['> HELLO 3', '< %7', '> PSUBSCRIBE a*', '> GET a', '< >3 message', '< >3 psubscribe', '< $1'],
    told: ['HELLO 3', 'PSUBSCRIBE a*'],
  },
  {
    title: 'it has left channels',
    steps: [
      '> SUBSCRIBE a b',
      ...confirmed(2),
      '> UNSUBSCRIBE b',
      ...confirmed(1),
      '> PUNSUBSCRIBE',
      ...confirmed(1),
    ],
    told: ['SUBSCRIBE a'],
  },
  { title: 'a subscription is refused', steps: ['> SUBSCRIBE a b', '< -NOPERM'] },
  {
    title: 'a transaction is open',
    steps: ['> MULTI', '> SET a 1', '> INCR b', ...answers(3)],
    told: ['MULTI', 'SET a 1', 'INCR b'],
  },
  { title: 'a transaction is over', steps: ['> MULTI', '> SET a 1', '> EXEC', ...answers(2), '< *1 x'] },
  { title: 'a transaction was refused', steps: ['> MULTI', '< -NOPERM', '> INCR a', '< :1'] },
  {
    title: 'a transaction ends with RESET',
    steps: ['> MULTI', '> RESET', '> INCR a', ...answers(3)],
    told: ['RESET'],
  },
  { title: 'keys were watched', steps: ['> WATCH a', '> MULTI', '> EXEC', '< +OK', '< +OK', '< *-1'] },
  { title: 'a scan is over', steps: ['> SCAN 0', '< *2 0'] },
  { title: 'a script was loaded', steps: ['> SCRIPT LOAD return', '< $4'], told: ['SCRIPT LOAD return'] },
  {
    title: 'a script is called by its digest',
    steps: ['> EVAL return 0', '< $4', '> EVALSHA 63143B6F8007B98C53CA2149822777B3566F9241 0', '< $4'],
    told: ['SCRIPT LOAD return'],
  },
  {
    title: 'a script is missing',
    steps: ['> EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 0', '< -NOSCRIPT'],
  },
  { title: 'it has waited', steps: ['> BLPOP list 0', '< *2 list', '> XREAD BLOCK 9 STREAMS s $', '< *-1'] },
  { title: 'a line is empty', steps: ['> '] },
];

it.each(moving)('moves: $title', ({ steps, told = [] }) => {
  const session = play(steps);
  expect(session.canMove).toBe(true);
  expect(moved(session)).toEqual(told);
  for (const command of told)
    answer(session, command.includes('SUBSCRIBE') ? command.split(' ').length - 1 : 1);
  expect([session.refused, session.isIntroduced]).toEqual([undefined, true]);
});

const bound: readonly History[] = [
  { title: 'a command has no answer', steps: ['> SET a 1', '> SET b 1', '< +OK'] },
  { title: 'a transaction has no answer', steps: ['> MULTI', '> SET a 1', '> EXEC', ...answers(2)] },
  { title: 'a queued command was refused', steps: ['> MULTI', '> FOO', '< +OK', '< -ERR'] },
  { title: 'SELECT is queued', steps: ['> MULTI', '> SELECT 1', ...answers(2)] },
  {
    title: 'a subscription is queued',
    steps: ['> MULTI', '> SUBSCRIBE a', ...answers(2), '> EXEC', '< *1 x'],
  },
  { title: 'a scan is queued', steps: ['> MULTI', '> SCAN 0', ...answers(2)] },
  {
    title: 'nobody here knows the script',
    steps: ['> EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 0', '< $4'],
  },
  { title: 'it waits for the end of a stream', steps: ['> XREAD BLOCK 0 STREAMS s $'] },
  ...['WAIT 1 0', 'CLIENT ID', 'CLIENT TRACKING ON', 'CONFIG SET a b', 'SCRIPT FLUSH', 'NEW.COMMAND'].map(
    (command): History => ({ title: command, steps: [`> ${command}`, '< +OK'] }),
  ),
  ...['CLIENT REPLY OFF', 'MONITOR', 'PSYNC ? -1'].map((command): History => ({
    title: command,
    steps: [`> ${command}`],
  })),
];

it.each(bound)('stays: $title', ({ steps }) => {
  expect(play(steps).canMove).toBe(false);
});

it('waits elsewhere for the rest of the time, and is asked nothing more meanwhile', () => {
  const session = play(['> BLPOP list 5']);
  expect([session.takesMore, session.canMove]).toEqual([false, false]);
  expect(commandsIn(session.takeBack(2000) ?? Buffer.of())).toEqual(['BLPOP list 3']);
  expect([session.takesMore, session.canMove]).toEqual([true, true]);
  expect(session.takeBack(0)).toBeUndefined();
});

it('needs the server that it began with for what no other can know', () => {
  const session = play(['> SET a 1', '< +OK']);
  moved(session);
  expect(session.isIntroduced).toBe(true);
  expect([say(session, 'GET a'), session.isAstray]).toEqual([undefined, false]);
  expect(hear(session, '$1')).toBe('pass');
  expect([say(session, 'WAIT 1 0')?.length, session.isAstray, session.takesMore]).toEqual([0, true, false]);
});

it('is another one where a server refuses what it is', () => {
  const session = play(['> AUTH secret', '< +OK']);
  moved(session);
  expect(hear(session, '-WRONGPASS')).toBe('drop');
  expect(session.refused).toBe('AUTH');
});

it('fails the transaction whose keys nobody has watched all the time', () => {
  const session = play(['> WATCH a', '> GET a', '< +OK', '< $1']);
  moved(session);
  expect(session.isIntroduced).toBe(true);
  expect([say(session, 'MULTI'), say(session, 'SET a 2')]).toEqual([undefined, undefined]);
  expect(commandsIn(say(session, 'EXEC') ?? Buffer.of())).toEqual(['DISCARD']);
  expect([hear(session, '+OK'), hear(session, '+QUEUED')]).toEqual(['pass', 'pass']);
  expect(hear(session, '+OK')).toEqual({ bytes: Buffer.from('*-1\r\n'), length: 5 });
  expect([say(session, 'MULTI'), say(session, 'EXEC')]).toEqual([undefined, undefined]);
});

it.each(['EXEC', 'DISCARD'])('still watches keys after %s without MULTI', (command) => {
  const session = play(['> WATCH a', `> ${command}`, '< +OK', '< -ERR']);
  moved(session);
  expect(session.isIntroduced).toBe(true);
  expect([say(session, command), hear(session, '-ERR')]).toEqual([undefined, 'pass']);
  say(session, 'MULTI');
  expect(commandsIn(say(session, 'EXEC') ?? Buffer.of())).toEqual(['DISCARD']);
});

it('fails no transaction after one that was sent at once with its WATCH', () => {
  const session = play(['> WATCH a', '> MULTI', '> EXEC', '< +OK', '< +OK', '< *0']);
  moved(session);
  expect(session.isIntroduced).toBe(true);
  expect([say(session, 'MULTI'), say(session, 'EXEC')]).toEqual([undefined, undefined]);
});

it('begins a scan again at another server', () => {
  const session = play(['> SCAN 0']);
  const verdict = hear(session, '*2 352') as Exclude<Verdict, string>;
  const cursor = verdict.bytes.toString().split('\r\n')[2] ?? '';
  expect(verdict.length).toBe('*2\r\n$3\r\n352\r\n'.length);
  expect(commandsIn(say(session, `SCAN ${cursor} COUNT 9`) ?? Buffer.of())).toEqual(['SCAN 352 COUNT 9']);
  expect(hear(session, '*2 0')).toEqual({ bytes: Buffer.from('*2\r\n$1\r\n0\r\n'), length: 11 });
  moved(session);
  expect(session.isIntroduced).toBe(true);
  expect(commandsIn(say(session, `SCAN ${cursor} COUNT 9`) ?? Buffer.of())).toEqual(['SCAN 0 COUNT 9']);
});

it('loads the scripts of all clients once', () => {
  const scripts = new Scripts();
  const sessions = [new Session(true, scripts), new Session(true, scripts)] as const;
  for (const session of sessions) session.introduce(servers[0]);
  for (const session of sessions) expect(session.isIntroduced).toBe(true);
  for (const session of sessions) say(session, 'EVAL return 0');
  for (const session of sessions) hear(session, '$1');
  expect(moved(sessions[0])).toEqual(['SCRIPT LOAD return']);
  answer(sessions[0], 1);
  expect(sessions[0].isIntroduced).toBe(true);
  expect(moved(sessions[1])).toEqual([]);
});

function play(steps: readonly Step[]): Session {
  const session = new Session(true, new Scripts());
  session.introduce(servers[0]);
  expect(session.isIntroduced).toBe(true);
  for (const step of steps) {
    if (step.startsWith('>')) say(session, step.slice(2));
    else hear(session, step.slice(2));
  }
  return session;
}

function moved(session: Session): string[] {
  session.leave();
  return commandsIn(session.introduce(servers[1]));
}

function say(session: Session, text: string): Buffer | undefined {
  const bytes = text === '' ? Buffer.from('*0\r\n') : encode(text.split(' '));
  return session.ask(bytes, 0, bytes.length);
}

/** `*3 subscribe` stands for `*3\r\n$9\r\nsubscribe\r\n`, and so on. */
function hear(session: Session, text: string): Verdict {
  const [, head = '', word = ''] = /^([*>]\d+) (\w+)$/.exec(text) ?? [];
  const bytes = Buffer.from(word ? `${head}\r\n$${word.length}\r\n${word}\r\n` : `${text}\r\n`);
  const beginning = beginningOf(bytes, 0);
  if (!beginning) throw new Error(`${text} is too short`);
  return session.hear(beginning);
}

function answer(session: Session, times: number): void {
  for (let i = 0; i < times; i++) expect(hear(session, '+OK')).toBe('drop');
}

function answers(count: number): Step[] {
  return Array.from({ length: count }, () => '< +OK');
}

function confirmed(count: number): Step[] {
  return Array.from({ length: count }, () => '< *3 subscribe');
}

function commandsIn(bytes: Buffer): string[] {
  const commands: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = endOfCommand(bytes, at);
    commands.push(wordsOf(bytes.subarray(at, end)).join(' '));
    at = end;
  }
  return commands;
}
