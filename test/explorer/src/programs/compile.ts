import type { Args } from '../resp.ts';
import { scripts } from '../servers/fixtures.ts';
import type { Options, Scenario } from './scenario.ts';

export interface Command {
  readonly line: string;
  readonly name: string;
  readonly args: Args;
  /** The unique last argument of a write, by which the final data shows where and how often it ran. */
  readonly tag?: string | undefined;
  /** Whether it is one of many equal commands: of a large pipeline, or of steady traffic. */
  readonly isRepeated?: boolean;
}

/** Commands that are sent together. */
export interface Group {
  /**
   * - `&`: at any step after the previous group.
   * - `;`: after all earlier replies.
   * - `~`: after all earlier replies and a pause.
   * - `^`: again and again, from the first fault until the client works after the last.
   * - `!`: after all faults, when nothing else can happen.
   */
  readonly when: string;
  readonly commands: readonly Command[];
}

/** The length of a `~`. It is longer than the `afterWriteMs` of any client. */
export const pauseMs = 150;

export function commandOf(line: string, tag?: string): Command {
  const expand = (arg: string): string | undefined =>
    arg.startsWith('@') ? scripts[arg.slice(1)] : undefined;
  const args = line.split(' ').map((arg) => (arg === '#' ? tag : expand(arg)) ?? arg);
  return { line, name: args[0] ?? '', args, tag };
}

/** From this many commands on, the engine queries replication offsets around a pipeline. */
export const largePipeline = '200*GET none';
const manyReads: readonly Command[] = Array.from({ length: 200 }, () => ({
  ...commandOf('GET none'),
  isRepeated: true,
}));

export function endsConnection(program: string): boolean {
  return /QUIT|end\(\)/.test(program);
}

export function isClosedByShutdown({ shutdown }: Options): boolean {
  return shutdown !== undefined && shutdown.kind !== 'resolver';
}

/**
 * A program is a list of commands, separated by `,` within a group and by a {@link Group.when} between groups. `#`
 * becomes a tag, `@name` a script, and `@cursor` the cursor of the latest `SSCAN`. `end()` half-closes the stream.
 */
export function compile(scenario: Scenario): Group[] {
  const { client, program, options } = scenario;
  const greeting = client === 'stream' && options.resp3 ? 'HELLO 3' : 'PING';
  const setup = program.includes('@sha') ? `${greeting},SCRIPT LOAD @push` : greeting;
  const groups = `;${setup};${program}${probeOf(scenario)}`.match(/[;&~^!][^;&~^!]+/g) ?? [];
  let count = 0;
  return groups.map((group) => ({
    when: group.charAt(0),
    commands: group
      .slice(1)
      .split(',')
      .flatMap((line) =>
        line === largePipeline ? manyReads : commandOf(line, line.includes('#') ? `t${++count}` : undefined),
      ),
  }));
}

/** Commands that show the state of the connection after the faults: its database, protocol, user and so on. */
function probeOf({ client, program, options }: Scenario): string {
  const isSubscriber = client !== 'stream' && !options.resp3 && program.includes('SUBSCRIBE');
  if (endsConnection(program) || isSubscriber || isClosedByShutdown(options)) return '';
  const ifUsed = (word: string, line: string): string[] => (program.includes(word) ? [line] : []);
  const lines = [
    'WAIT 1 500',
    ...ifUsed('SSCAN', 'SSCAN members @cursor'),
    ...ifUsed('AUTH', 'ACL WHOAMI'),
    ...ifUsed('SETNAME', 'CLIENT GETNAME'),
    'RPUSH log #,GET none',
  ];
  return `!${lines.join('!')}`;
}
