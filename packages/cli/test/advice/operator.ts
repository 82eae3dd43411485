import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress } from '@switchmaster/core';
import { connectRedis } from '@switchmaster/testing';
import { type Command, formatCommand } from '../../src/doctor/advice.ts';
import type { Diagnosis } from '../../src/doctor/run-rules.ts';

interface Abilities {
  /** Of the nodes. */
  readonly password?: string;
  /** Resolves when the sentinels know each other and the replicas again, which takes them up to 30 seconds. */
  readonly relearnt?: () => Promise<void>;
  /** Ends the process of a node. */
  readonly end?: (address: string) => Promise<void>;
}

/** Somebody who types exactly what the doctor says, and answers its questions with yes. */
export class Operator {
  /** The words of every advice that was followed. */
  readonly heard: string[] = [];
  readonly #abilities: Abilities;

  constructor(abilities: Abilities = {}) {
    this.#abilities = abilities;
  }

  /** Returns what was typed, and the errors that came back. */
  async follow({ todo, question: ask = '', commands = [] }: Diagnosis): Promise<string[]> {
    const journal: string[] = [];
    if (commands.length > 0) this.heard.push(todo);
    const [, running = ''] = /^Is the process of (.*) ended/.exec(ask) ?? [];
    for (const address of running.match(/[^ ,]+:\d+/g) ?? []) await this.#abilities.end?.(address);
    for (const command of commands) {
      await this.#wait(command);
      journal.push(`${formatCommand(command)} at ${formatAddress(command.at)}${await this.#type(command)}`);
    }
    return journal;
  }

  async #type({ at, args: words }: Command): Promise<string> {
    const { password = '' } = this.#abilities;
    // A server that asks for none refuses a password.
    using client = await connectRedis({ ...at, password }).catch(() => connectRedis({ ...at }));
    const [name = '', ...rest] = words.map((word) => (typeof word === 'symbol' ? password : String(word)));
    try {
      await client.command(name, ...rest);
      return '';
    } catch (error) {
      return `: ${(error as Error).message}`;
    }
  }

  async #wait({ afterMs = 0 }: Command): Promise<void> {
    const { relearnt } = this.#abilities;
    if (afterMs >= 30_000 && relearnt) await relearnt();
    else await sleep(afterMs);
  }
}
