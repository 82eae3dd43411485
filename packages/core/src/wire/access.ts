import { now } from '../clock.ts';
import { commandName, isUnanswered, type Command } from './command.ts';
import type { Reply, ReplyError } from './resp/reply.ts';

/** A question to a server, such as for its role. */
export interface Question {
  /** The commands that answer it, the best first. */
  readonly wordings: readonly [Command, ...Command[]];
  /** What is worse without an answer. `undefined`: the question has to be answered. */
  readonly without?: string;
}

/** A question for which the server refuses every command. */
export interface Restriction {
  readonly server: 'sentinel' | 'node';
  /** The best command for it, such as `SENTINEL MASTER`. */
  readonly command: string;
  /** The rule of an ACL that allows the command. `undefined`: the server does not know the command. */
  readonly right: string | undefined;
  /** Names the server and the command, what is worse without it, and the cure. */
  readonly message: string;
}

/** The part of a connection that questions need. */
interface Line {
  requestAll(commands: readonly Command[]): Promise<Reply[]>;
  restriction(question: Question, reply: ReplyError): Restriction;
}

/**
 * How long a refused command is not tried again. A server may log each refusal, and the right may be granted
 * meanwhile.
 */
const askAgainAfterMs = 60_000;

/** Knows which commands one server refuses, and asks with others. */
export class Access {
  readonly #tell: (restriction: Restriction) => void;
  /** When the server last refused each command, by its name. */
  readonly #refusedAt = new Map<string, number>();

  /** `tell` is called for each question for which the server refuses every command. */
  constructor(tell: (restriction: Restriction) => void = () => {}) {
    this.#tell = tell;
  }

  /**
   * Asks all questions in one write, and repeats refused ones with the next command. `undefined` stands for a
   * question without an answer. A temporary error is an answer.
   */
  async ask(line: Line, questions: readonly Question[]): Promise<(Reply | undefined)[]> {
    const answers: (Reply | undefined)[] = questions.map(() => undefined);
    for (let open = [...questions.keys()]; open.length > 0;) {
      const asked = open.flatMap((index) => {
        const question = questions[index];
        const command = question && this.wordingOf(question);
        return command ? [{ index, question, command }] : [];
      });
      const replies = asked.length > 0 ? await line.requestAll(asked.map((one) => one.command)) : [];
      open = [];
      for (const [at, { index, question, command }] of asked.entries()) {
        const reply = replies[at];
        if (question.without === undefined || !isUnanswered(reply)) answers[index] = reply;
        else {
          this.refuse(line, question, command, reply);
          open.push(index);
        }
      }
    }
    return answers;
  }

  /** The command to ask with. `undefined`: the server has refused all of them. */
  wordingOf({ wordings }: Question): Command | undefined {
    const since = now() - askAgainAfterMs;
    return wordings.find((command) => (this.#refusedAt.get(commandName(command)) ?? -Infinity) < since);
  }

  refuse(line: Line, question: Question, command: Command, reply: ReplyError): void {
    this.#refusedAt.set(commandName(command), now());
    if (!this.wordingOf(question)) this.#tell(line.restriction(question, reply));
  }
}
