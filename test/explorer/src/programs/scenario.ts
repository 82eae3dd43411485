export const clientNames = ['stream', 'ioredis', 'node-redis'] as const;
export type ClientName = (typeof clientNames)[number];

/**
 * - `reconnect`, `durable`, `readReplicas`, `resp3`: options of the client.
 * - `pipelines`: a library sends each group as a pipeline.
 * - `halfWrites`: the last command of each group reaches the stream in two writes.
 * - `cold`: faults can begin before the first connection.
 * - `warned`: a sentinel has announced a failover.
 * - `awaitsAnnouncement`: traffic moves a second after the promotion, as by default. Otherwise it moves early.
 * - `hasStalled`: the process has had an event-loop stall.
 * - `lateRoleCheck`: the resolver's check of the master's role is always overdue, so writes often wait for a `PING`.
 * - `noAcks`: no replica confirms a write.
 * - `slowReplica`: the replica that serves reads is behind, but by less than `afterWriteMs`.
 */
export type Flag =
  | 'reconnect'
  | 'durable'
  | 'readReplicas'
  | 'resp3'
  | 'pipelines'
  | 'halfWrites'
  | 'cold'
  | 'warned'
  | 'awaitsAnnouncement'
  | 'hasStalled'
  | 'lateRoleCheck'
  | 'noAcks'
  | 'slowReplica';

export type Flags = Readonly<Partial<Record<Flag, boolean>>>;

/** `close` lets the client's commands finish, `destroy` does not. */
export const shutdowns = ['close', 'destroy', 'resolver'] as const;
export type Shutdown = (typeof shutdowns)[number];

export interface Options extends Flags {
  /** `harmless` is the default of ioredis, and `close` the policy of the proxy. */
  readonly inFlight: 'reject' | 'harmless' | 'resend' | 'close';
  /** Which of several possible steps comes next. A number seeds a random choice. */
  readonly order: 'server first' | 'replies first' | number;
  /** Where each message is cut in two. `merge` delivers all waiting messages at once, and `overlap` each with the
   * first half of the next. */
  readonly split?: 'merge' | 'overlap' | 'first' | 'middle' | 'last' | undefined;
  /** The stream's `masterTimeoutMs`, ioredis' `commandTimeout` or node-redis' `commandOptions.timeout`. */
  readonly timeoutMs?: number | undefined;
  /** The size of the parts in which the engine passes held replies on. Default: more than any program has. */
  readonly partBytes?: number | undefined;
  /** What the application closes, and before which phase of the faults. The later faults do not happen. */
  readonly shutdown?: { readonly kind: Shutdown; readonly phase: number } | undefined;
}

export interface Scenario {
  readonly client: ClientName;
  /** See `compile()`. */
  readonly program: string;
  readonly options: Options;
  readonly faults: readonly string[];
}

/** Determines a run completely. */
export interface Schedule extends Scenario {
  /** How many steps pass before each phase of the faults. */
  readonly gaps: readonly number[];
}
