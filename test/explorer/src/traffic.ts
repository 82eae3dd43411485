import type { Client } from './clients/client.ts';
import { commandOf, type Command } from './programs/compile.ts';
import { errorOf } from './resp.ts';
import { clock, type Job } from './time.ts';
import type { Call, Transcript } from './transcript.ts';
import type { Facts } from './world/facts.ts';

/** This long after the last phase of a fault, no command may fail because of it. */
export const recoveryMs = 2500;

const intervalMs = 15;
const maxPending = 8;
/** Above the tags of any program. */
const firstTag = 100;

/** Sends one command at a steady rate, until the client works again after the last fault. */
export class Traffic {
  readonly #command: Command;
  readonly #client: Client;
  readonly #transcript: Transcript;
  readonly #facts: Facts;
  readonly #calls: Call[] = [];
  readonly #timer: Job;

  constructor(command: Command, client: Client, transcript: Transcript, facts: Facts) {
    this.#command = command;
    this.#client = client;
    this.#transcript = transcript;
    this.#facts = facts;
    this.#timer = clock.after(intervalMs, () => this.#tick());
  }

  /** Whether the latest command has not reached a server. Such steps do not count, so that an outage can last. */
  get isWaiting(): boolean {
    return (this.#calls.at(-1)?.sentAt?.step ?? 0) > (this.#facts.attempts.at(-1)?.step ?? 0);
  }

  get isOver(): boolean {
    const { faultsEndedAt, firstFaultAt, shutdownAt } = this.#facts;
    const hasRecovered = ({ sentAt, answer }: Call): boolean =>
      answer !== undefined &&
      (sentAt?.now ?? 0) > faultsEndedAt &&
      (shutdownAt < Infinity ||
        !/^(?!IN_DOUBT)\w+ switchmaster:|timed out/.test(errorOf(answer.reply) ?? ''));
    if (this.#transcript.closed || Math.min(firstFaultAt, shutdownAt) === Infinity) return true;
    return clock.now > faultsEndedAt + recoveryMs + 10 * intervalMs || this.#calls.some(hasRecovered);
  }

  stop(): void {
    this.#timer.cancel();
  }

  #tick(): void {
    this.#timer.refresh();
    if (this.#transcript.pending >= maxPending) return;
    const { line, tag } = this.#command;
    const command = commandOf(line, tag && `t${firstTag + this.#calls.length}`);
    const call = this.#transcript.prepare({ ...command, isRepeated: true });
    this.#calls.push(call);
    for (const write of this.#client.writesFor([call])) write();
  }
}
