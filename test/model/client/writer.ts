import { nextTick } from 'node:process';
import { createClient, type ClientSetup, type Environment, type Send } from './clients.ts';
import type { Deployment } from '../servers/deployment.ts';
import type { Random } from '@switchmaster/test-support/random';

export interface WriterSetup extends ClientSetup {
  readonly everyMs: number;
  /** How many writes are sometimes sent at once. */
  readonly burst: number;
  /** How many writes follow, each after the reply to the one before. */
  readonly chain: number;
  /**
   * Whether it only reads around a failover, and does other work after each read. Such a read takes the engine's short path,
   * and its reply can be read before older events.
   */
  readonly isReader?: boolean;
}

export interface Write {
  readonly tag: string;
  readonly writer: Writer;
  readonly calledAt: number;
  /** The share of the writer's time that this write stands for. */
  readonly forMs: number;
  /** Whether a master lacked one of the other nodes as its replica at the call. */
  readonly lackedReplica?: boolean;
  reply?: string;
  repliedAt?: number;
  /** Whether any replica had it by then. */
  wasReplicated?: boolean;
}

export interface Read extends Pick<Write, 'tag' | 'writer' | 'calledAt' | 'reply' | 'repliedAt'> {
  /** A writer gets a second client if a stall makes the application start twice. */
  readonly client?: object | undefined;
}

const sparseEveryMs = 400;
const maxPending = 100;
const workMs = 2;

/** A part of the application. It appends unique tags to one list, may read it, and records what it is told. */
export class Writer {
  readonly setup: WriterSetup;
  readonly writes: Write[] = [];
  readonly reads: Read[] = [];
  /** It writes rarely after this time, which keeps a history cheap. */
  denseUntil: number = Infinity;
  readonly #name: string;
  readonly #alsoReads: boolean;
  readonly #world: Deployment;
  readonly #random: Random;
  #client: { readonly send: Send; readonly process: Environment['process'] } | undefined;
  #pending = 0;
  #isStopped = false;
  #stopTimer = (): void => {};

  constructor(world: Deployment, name: string, setup: WriterSetup, alsoReads: boolean) {
    this.#world = world;
    this.#name = name;
    this.#alsoReads = alsoReads;
    this.#random = world.random.fork();
    this.setup = setup;
  }

  connect(environment: Environment): void {
    this.#client = { send: createClient(this.setup, environment), process: environment.process };
  }

  /** Writes now, and from now on. `wasDense` tells a reader that a stall has delayed its call. */
  start(wasDense: boolean = false): void {
    const { process } = this.#client ?? {};
    if (process === undefined || this.#isStopped) return;
    const { everyMs, burst, chain } = this.setup;
    const isDense = this.#world.clock.now < this.denseUntil;
    const delayMs = (isDense ? everyMs : sparseEveryMs) * (0.5 + this.#random.fraction());
    const count = isDense && this.#random.oneIn(5) ? burst : 1;
    const send = (): void => {
      if (this.setup.isReader && (isDense || wasDense)) return this.#readAndWork(process);
      if (this.#readsNow()) {
        void this.#read();
        if (this.#random.oneIn(2)) return;
      }
      for (let i = 0; i < count; i++) void this.#write(delayMs / count, isDense && burst === 1 ? chain : 0);
      if (this.#readsNow()) void this.#read();
    };
    if (this.#pending < maxPending) void (this.#random.oneIn(3) ? process.startImmediate(send) : send());
    this.#stopTimer();
    const timer = process.startTimer(() => this.start(isDense), delayMs);
    this.#stopTimer = () => process.timers.delete(timer);
  }

  stop(): void {
    this.#isStopped = true;
  }

  #readsNow(): boolean {
    return this.#alsoReads && this.#random.oneIn(2);
  }

  #readAndWork(process: Environment['process']): void {
    void this.#read();
    // The stream sends the read at the end of the tick.
    nextTick(() => process.work(workMs));
  }

  async #read(): Promise<void> {
    const { clock, trace } = this.#world;
    const read: Read = {
      tag: `${this.#name}-read${this.reads.length}`,
      writer: this,
      client: this.#client,
      calledAt: clock.now,
    };
    this.reads.push(read);
    this.#pending++;
    read.reply = (await this.#client?.send('LLEN', 'list', read.tag)) ?? '';
    read.repliedAt = clock.now;
    this.#pending--;
    trace?.log(this.setup.client, `${read.tag}, called at ${read.calledAt.toFixed(2)}, gets ${read.reply}`);
  }

  async #write(forMs: number, following: number): Promise<void> {
    const { clock, trace, nodes } = this.#world;
    const write: Write = {
      tag: `${this.#name}${this.writes.length}`,
      writer: this,
      calledAt: clock.now,
      forMs,
      lackedReplica: nodes.some(({ isMaster, online }) => isMaster && online.length < nodes.length - 1),
    };
    this.writes.push(write);
    this.#pending++;
    write.reply = (await this.#client?.send('RPUSH', 'list', write.tag)) ?? '';
    write.repliedAt = clock.now;
    write.wasReplicated = this.#world.replicated.has(write.tag);
    this.#pending--;
    trace?.log(
      this.setup.client,
      `${write.tag}, called at ${write.calledAt.toFixed(2)}, gets ${write.reply}`,
    );
    if (following > 0) await this.#write(0, following - 1);
  }
}
