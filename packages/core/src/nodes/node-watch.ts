import { after, afterReplies } from '../clock.ts';
import { isSwitchmasterError } from '../errors.ts';
import { pauseBeforeNext, type Pace } from '../judgement/pace.ts';
import { nodeHistory } from '../judgement/questions.ts';
import { parseReplication, type Replication } from '../judgement/replication.ts';
import type { NodeRole } from '../judgement/node-role.ts';
import type { Unreachable } from '../judgement/topology.ts';
import type { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { askDoubting } from './dead-connection.ts';
import { openNode } from './node.ts';

/**
 * Why clients' sockets to a node may be useless.
 *
 * - `dead`: the watch's own connection was, though the node answers.
 * - `elsewhere`: another node listens at this address now.
 */
export type Useless = 'dead' | 'elsewhere';

/** Asks one node for its role, again and again, over a connection of its own. */
export class NodeWatch {
  readonly #endpoint: Endpoint;
  readonly #steadyMs: number;
  readonly #report: (role: NodeRole | Unreachable, place: string | undefined) => void;
  readonly #onUseless: (why: Useless) => void;
  #pace: Pace;
  #wantsInfo: boolean;
  #connection: Connection | undefined;
  #asking = false;
  #asked = 0;
  readonly #closing = new AbortController();
  #failures = 0;
  #wasReplica = false;
  #cancel: () => void = () => {};

  constructor(
    endpoint: Endpoint,
    { pace, wantsInfo, steadyMs }: { pace: Pace; wantsInfo: boolean; steadyMs: number },
    report: (role: NodeRole | Unreachable, place: string | undefined) => void,
    onUseless: (why: Useless) => void,
  ) {
    this.#endpoint = endpoint;
    this.#pace = pace;
    this.#wantsInfo = wantsInfo;
    this.#steadyMs = steadyMs;
    this.#report = report;
    this.#onUseless = onUseless;
    void this.#ask();
  }

  /** Asks at once if the new pace is faster than the old one. `wantsInfo`: also ask a master for `INFO`. */
  lookAt(pace: Pace, wantsInfo: boolean): void {
    this.#wantsInfo = wantsInfo;
    if (pace === this.#pace) return;
    const before = this.#delayMs();
    this.#pace = pace;
    this.#asked = 0;
    if (this.#delayMs() < before) void this.#ask();
  }

  close(): void {
    this.#closing.abort();
    this.#cancel();
  }

  async #ask(): Promise<void> {
    this.#cancel();
    if (this.#asking || this.#closing.signal.aborted) return;
    this.#asking = true;
    this.#asked += 1;
    const role = await this.#role();
    this.#asking = false;
    if (this.#closing.signal.aborted) return;
    this.#failures = role.kind === 'unreachable' ? this.#failures + 1 : 0;
    this.#report(role, this.#connection?.place);
    // The report may have changed the pace, or closed this watch.
    if (this.#closing.signal.aborted || this.#asking) return;
    const wait = this.#pace === 'steady' ? afterReplies : after;
    this.#cancel = wait(this.#delayMs(), () => void this.#ask());
  }

  async #role(): Promise<NodeRole | Unreachable> {
    const kept = this.#connection;
    try {
      this.#connection ??= this.#listen(await openNode(this.#endpoint, this.#closing.signal));
      const connection = this.#connection;
      const replication = this.#replication(connection);
      const { role, isDead } = await askDoubting(connection, this.#endpoint, this.#closing.signal);
      if (isDead) {
        this.#drop();
        this.#onUseless('dead');
      }
      if (this.#endpoint.isAlone) this.#doubtAddress(role);
      return role.kind === 'master' ? { ...role, ...(await replication) } : role;
    } catch (error) {
      // If an old connection breaks, the node may still be well: try a fresh one first.
      const broke = kept !== undefined && this.#connection === undefined && !isLate(error);
      this.#drop();
      return broke ? await this.#role() : { kind: 'unreachable', error: error as Error };
    }
  }

  async #replication(connection: Connection): Promise<Replication> {
    if (!this.#wantsInfo) return {};
    const replies = await this.#endpoint.access.ask(connection, nodeHistory).catch(() => []);
    return parseReplication(
      replies.flatMap((reply) => (typeof reply === 'string' ? [reply] : [])).join('\r\n'),
    );
  }

  /**
   * Without Sentinel, another node may have this address after a demotion. Only a fresh connection leads to that
   * node.
   */
  #doubtAddress({ kind }: NodeRole): void {
    if (kind === 'replica') this.#drop();
    else if (this.#wasReplica) this.#onUseless('elsewhere');
    this.#wasReplica = kind === 'replica';
  }

  #drop(): void {
    const connection = this.#connection;
    this.#connection = undefined;
    connection?.destroy();
  }

  /** Reports a connection that breaks between two questions at once. */
  #listen(connection: Connection): Connection {
    connection.onClose(() => {
      if (this.#connection !== connection) return;
      this.#connection = undefined;
      void this.#ask();
    });
    return connection;
  }

  #delayMs(): number {
    const asked = {
      pace: this.#pace,
      times: this.#asked,
      failures: this.#failures,
      steadyMs: this.#steadyMs,
    };
    return pauseBeforeNext(asked, Math.random());
  }
}

/** The node has not answered in time. Trying again would delay the news that it hangs. */
function isLate(error: unknown): boolean {
  return isSwitchmasterError(error) && error.code === 'TIMED_OUT';
}
