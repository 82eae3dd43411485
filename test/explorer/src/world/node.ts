import type { NodeAddress } from '@switchmaster/core';
import { bulk, type Args } from '../resp.ts';
import { keyOf, type History, type Recorder, type Transition } from '../servers/histories.ts';
import type { Effect, Operation } from '../servers/operation.ts';
import { clock } from '../time.ts';

/** What one command or transaction wrote to the replication stream. */
export interface Entry {
  readonly effects: readonly Effect[];
  readonly writtenAt: number;
  /** The step at which a replica confirmed it. */
  confirmedAt: number;
}

/** A fault, as it affects one open connection. */
export interface Interruption {
  /** `lost`: the connection has ended or its node has failed. `replaced`: its node cannot take the client's writes. */
  readonly kind: 'lost' | 'replaced';
  readonly step: number;
}

/** A client connection, as the node and the schedule see it. */
export interface Relay {
  readonly node: Node;
  /** While set, replies are delayed in the network. */
  isSlow: boolean;
  readonly interruptions: readonly Interruption[];
  readonly isWaitingForReplicas: boolean;
  readonly canExecute: boolean;
  readonly canDeliver: boolean;
  /** Whether the client has closed its socket. */
  readonly destroyed: boolean;
  readonly writableEnded: boolean;
  /** Lets the server run the next command. */
  execute(): Promise<void> | void;
  /** Takes a message from the server. */
  receive(message: string | null): void;
  /** Lets the client read the next piece. */
  deliver(): void;
  /** Records that a fault affects the connection, if it is open. */
  interrupt(kind: Interruption['kind']): void;
  reset(): void;
}

export interface NodeOptions {
  readonly name: string;
  readonly recorder: Recorder;
  readonly history: History;
  /** For a promoted node: its former master, and how many entries it had received. */
  readonly promotion?: { readonly from: Node; readonly offset: number };
  readonly replication?: { readonly from: Node; readonly lagMs: number };
}

/** One master or replica. Its replication offset is the length of its log. */
export class Node {
  readonly name: string;
  readonly address: NodeAddress;
  readonly connections: Relay[] = [];
  readonly log: Entry[];
  /** How many entries the node had when it was promoted. */
  readonly inherited: number;
  readonly isReplica: boolean;
  /** A `hung` node does not even send what it has already written. */
  state: 'up' | 'demoted' | 'crashed' | 'hung' = 'up';
  /** While set, the node reads no commands. */
  isPaused = false;
  /** While set, the node refuses most commands with this error. */
  refusal: 'BUSY' | 'LOADING' | undefined;
  readonly #options: NodeOptions;
  #history: History;
  #applied = 0;

  constructor(options: NodeOptions) {
    const { name, promotion, replication } = options;
    this.#options = options;
    this.#history = options.history;
    this.name = name;
    this.address = { host: name, port: 6379 };
    this.log = promotion?.from.log.slice(0, promotion.offset) ?? [];
    this.inherited = this.log.length;
    this.isReplica = replication !== undefined;
  }

  get canExecute(): boolean {
    return (this.state === 'up' || this.state === 'demoted') && !this.isPaused;
  }

  /** The master that this node has replaced. */
  get former(): Node | undefined {
    return this.#options.promotion?.from;
  }

  /** The reply to `INFO`. */
  get info(): string {
    const { former } = this;
    const lines = [
      `loading:${Number(this.refusal === 'LOADING')}`,
      `role:${this.#role}`,
      `master_replid:${this.name}`,
      `master_replid2:${former?.name ?? 0}`,
      `master_repl_offset:${this.log.length}`,
      `second_repl_offset:${former ? this.inherited + 1 : -1}`,
    ];
    return bulk(`${lines.join('\r\n')}\r\n`);
  }

  /** The reply to `ROLE`. */
  get role(): string {
    const offset = `:${this.log.length}\r\n`;
    if (this.#role === 'master') return `*3\r\n${bulk('master')}${offset}*0\r\n`;
    return `*5\r\n${bulk('slave')}${bulk('master')}:6379\r\n${bulk('connected')}${offset}`;
  }

  /** Returns a promise only if it has to wait for the real server. */
  apply(operation: Operation): Promise<void> | void {
    const commands = this.#takeReplicated();
    if (commands.length > 0) this.#history = this.#history.defer({ kind: 'replicate', commands });
    if (operation.kind === 'close') {
      this.#history = this.#history.defer(operation);
      return;
    }
    const known = this.#history.transitions.get(keyOf(operation));
    if (known) return this.#advance(known);
    return this.#options.recorder
      .record(this.#history, operation)
      .then((recorded) => this.#advance(recorded));
  }

  /** Runs a command of another client. */
  run(line: string): Promise<void> | void {
    if (this.state === 'up')
      return this.apply({ kind: 'admin', commands: [['SELECT', '0'], line.split(' ')] });
  }

  /** A sentinel's hello message advances the offset, and changes no data. */
  receiveHello(): void {
    this.log.push({ effects: [], writtenAt: clock.now, confirmedAt: Infinity });
  }

  interruptConnections(kind: Interruption['kind']): void {
    for (const connection of this.connections) connection.interrupt(kind);
  }

  resetConnections(): void {
    for (const connection of this.connections) connection.reset();
  }

  get #role(): string {
    return this.isReplica || this.state === 'demoted' ? 'slave' : 'master';
  }

  /** The commands that have come from a master, and that the real server has not run yet. */
  #takeReplicated(): Args[] {
    const { from, lagMs = 0 } = this.#options.replication ?? {};
    const end = from
      ? from.log.findLastIndex(({ writtenAt }) => writtenAt + lagMs <= clock.now) + 1
      : this.inherited;
    if (end <= this.#applied) return [];
    const effects = (from ?? this).log.slice(this.#applied, end).flatMap((entry) => entry.effects);
    this.#applied = end;
    return effects.flatMap(({ database, args }) =>
      args[0]?.endsWith('PUBLISH') ? [] : [['SELECT', database], args],
    );
  }

  #advance({ output: { effects, messages }, next }: Transition): void {
    this.#history = next;
    if (effects.length > 0) this.log.push({ effects, writtenAt: clock.now, confirmedAt: Infinity });
    for (const { id, text } of messages) this.connections[id]?.receive(text);
  }
}
