import { ReplyError, type Reply } from '@switchmaster/core';
import { ask, type Member } from '../deployment.ts';
import type { Trouble } from './survey.ts';
import { troubleOf } from './trouble.ts';

type Command = readonly [string, ...(string | number)[]];

/** After one of these replies, a server answers no other question either. */
const barred = new Set(['NOAUTH', 'DENIED', 'BUSY']);

/** Asks one server, and records the failures. */
export class Questions {
  /** Why there are no answers. */
  trouble: Trouble | undefined;
  /** Commands that our user may not run. */
  readonly refused: string[] = [];
  readonly #member: Member;

  constructor(member: Member) {
    this.#member = member;
    if (!member.connection) this.trouble = troubleOf(member.error);
  }

  /** Asks all questions at once. Returns no replies if the connection breaks or is refused. */
  async ask(commands: readonly Command[]): Promise<Reply[]> {
    const { connection } = this.#member;
    if (!connection || this.trouble) return [];
    try {
      const replies = await Promise.all(commands.map((command) => ask(connection, ...command)));
      const bar = replies.find(isBarred);
      if (bar) throw bar;
      replies.forEach((reply, i) => {
        if (reply instanceof ReplyError && reply.code === 'NOPERM')
          this.refused.push(titleOf(commands[i] ?? ['']));
      });
      return replies;
    } catch (error) {
      this.trouble = troubleOf(error);
      return [];
    }
  }
}

function isBarred(reply: Reply): reply is ReplyError {
  return reply instanceof ReplyError && barred.has(reply.code);
}

const withSubcommand = new Set(['SENTINEL', 'CONFIG', 'ACL', 'CLIENT']);

function titleOf([name, second]: Command): string {
  return withSubcommand.has(name) ? `${name} ${second}` : name;
}
