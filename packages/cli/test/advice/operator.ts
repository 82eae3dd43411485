import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress } from '@switchmaster/core';
import { connectRedis } from '@switchmaster/testing';
import { type Command, formatCommand } from '../../src/diagnosis/advice.ts';
import type { Diagnosis } from '../../src/diagnosis/run-rules.ts';

interface OperatorOptions {
  /** The password of the nodes. */
  readonly password?: string;
  /** Resolves when the sentinels have rediscovered each other and the replicas. It replaces a wait of 30 s. */
  readonly awaitDiscovery?: () => Promise<void>;
  /** Kills a node. */
  readonly kill?: (address: string) => Promise<void>;
}

/** Runs exactly the commands that the doctor prints, and answers its questions with yes. */
export class Operator {
  /** The text of all advice that was followed. */
  readonly followed: string[] = [];
  readonly #options: OperatorOptions;

  constructor(options: OperatorOptions = {}) {
    this.#options = options;
  }

  /** Returns the commands that were sent, with their errors. */
  async follow({ todo, question = '', commands = [] }: Diagnosis): Promise<string[]> {
    const log: string[] = [];
    if (commands.length > 0) this.followed.push(todo);
    const [, running = ''] = /Have you stopped (.*?)\?/.exec(question) ?? [];
    for (const address of running.match(/[^ ,]+:\d+/g) ?? []) await this.#options.kill?.(address);
    for (const command of commands) {
      await this.#wait(command);
      log.push(`${formatCommand(command)} at ${formatAddress(command.at)}${await this.#send(command)}`);
    }
    return log;
  }

  async #send({ at, args }: Command): Promise<string> {
    const { password = '' } = this.#options;
    // A server without a password rejects AUTH.
    using client = await connectRedis({ ...at, password }).catch(() => connectRedis({ ...at }));
    const [name = '', ...rest] = args.map((arg) => (typeof arg === 'symbol' ? password : String(arg)));
    try {
      await client.command(name, ...rest);
      return '';
    } catch (error) {
      return `: ${(error as Error).message}`;
    }
  }

  async #wait({ afterMs = 0 }: Command): Promise<void> {
    const { awaitDiscovery } = this.#options;
    if (afterMs >= 30_000 && awaitDiscovery) await awaitDiscovery();
    else await sleep(afterMs);
  }
}
