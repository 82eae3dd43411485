import type { NodeAddress, Resolver, ResolverOptions } from '../../packages/core/src/index.ts';
import type { Topology } from '../../packages/core/src/topology/state/topology.ts';
import { ClientProcess, type ProcessSetup } from './client/client-process.ts';
import { core, startCore, type Host, type Subject } from './client/load-core.ts';
import { Deployment, type Setup } from './servers/deployment.ts';
import { ForeignServer } from './servers/foreign-deployment.ts';
import { durableExceptions, exceptions, type Exceptions } from './checkers/exceptions.ts';
import { InvariantChecker } from './checkers/invariants.ts';
import { isRefusedByCheck, judge } from './checkers/judge.ts';
import { judgeReads } from './checkers/reads.ts';
import type { RedisNode } from './servers/redis-node.ts';
import { ReferenceClient } from './checkers/reference-client.ts';
import { encode } from './base/resp.ts';
import { masterName } from './servers/sentinel.ts';
import type { Server } from './servers/server.ts';
import { Socket } from './client/socket.ts';
import type { Timings } from './servers/timings.ts';
import { Writer, type Read, type Write, type WriterSetup } from './client/writer.ts';

/** What the histories of all kinds that run the whole client have in common. */
export interface BaseHistory {
  readonly setup: Setup;
  readonly process: ProcessSetup;
  readonly options: Omit<ResolverOptions, 'sentinels'>;
  readonly writers: readonly WriterSetup[];
  /** Whether another stream reads from a replica. */
  readonly hasReader?: boolean;
  /** Whether the writers also read from the master. */
  readonly writersRead?: boolean;
  /** Seeds the latencies, the sentinels' ticks and all other small choices. */
  readonly seed: number;
}

/** The course of a history, outside the client process. It yields how many milliseconds to wait. */
export type Script<Result = void> = Generator<number, Result, void>;

export interface RunOptions {
  readonly subject: Subject;
  readonly withTrace: boolean;
}

/** `violation` is the first one, or an exception. */
export interface Outcome {
  readonly violation: Error | undefined;
  readonly trace: readonly string[];
  /** What the judge saw, such as the exceptions that it used. */
  readonly remarks?: ReadonlySet<string>;
}

const maxRecoveryMs = 40_000;

/** A simulated deployment, and an application that uses it through core. */
export class Simulation {
  readonly world: Deployment;
  readonly process: ClientProcess;
  readonly checker: InvariantChecker;
  readonly writers: readonly Writer[];
  readonly history: BaseHistory;
  readonly subject: Subject;
  resolver: Resolver | undefined;
  /** The result of the resolver's last step. */
  topology: Topology | undefined;
  /** When the resolver found its first master, and when it moved to each later one. */
  readonly movedAt: number[] = [];
  onStep: ((topology: Topology) => void) | undefined;
  /** The losses that the judge allows. */
  exceptions: Exceptions = { plain: exceptions, durable: durableExceptions };
  #reference: ReferenceClient | undefined;
  #remarks: ReadonlySet<string> = new Set(['not judged']);
  #error: Error | undefined;

  constructor(history: BaseHistory, timings: Timings, { subject, withTrace }: RunOptions) {
    const world = new Deployment(history.setup, timings, history.seed, withTrace);
    this.history = history;
    this.subject = subject;
    this.world = world;
    this.process = new ClientProcess(world.clock, world.random.fork(), world.trace, history.process);
    this.checker = new InvariantChecker(world.trace, this.process);
    this.writers = history.writers.map(
      (setup, i) => new Writer(world, 'wxyz'.charAt(i), setup, history.writersRead ?? false),
    );
  }

  /** The node that traffic goes to. */
  get target(): string | undefined {
    return this.topology?.hold ? undefined : this.topology?.master?.host;
  }

  /** Runs the script to its end, or to the first violation. */
  run(script: Script): Promise<Outcome> {
    // The event loop drains the microtask queue, which is impossible inside a microtask.
    return new Promise((resolve) => setImmediate(() => resolve(this.#runNow(script))));
  }

  #runNow(script: Script): Outcome {
    const fail = (error: unknown): void => {
      this.#error ??= error as Error;
      this.process.exit();
    };
    const resume = (): void => {
      try {
        const { done, value } = script.next();
        if (done || this.checker.violation) this.process.exit();
        else this.world.clock.after(value, resume);
      } catch (error) {
        fail(error);
      }
    };
    const { stackTraceLimit } = Error;
    if (!this.world.trace) Error.stackTraceLimit = 0;
    startCore(this.#host(), this.#observed(this.subject));
    process.on('unhandledRejection', fail);
    try {
      resume();
      this.process.run();
    } catch (error) {
      fail(error);
    }
    process.off('unhandledRejection', fail);
    Error.stackTraceLimit = stackTraceLimit;
    if (this.#error) this.world.trace?.log('!', this.#error.stack ?? '');
    const trace = this.world.trace?.lines ?? [];
    return { violation: this.#error ?? this.checker.violation, trace, remarks: this.#remarks };
  }

  /** Creates the resolver and the clients. */
  startApplication(writers: readonly Writer[] = this.writers): void {
    this.process.request(() => {
      const sentinels = this.world.sentinels.map(({ address }) => address);
      const resolver = core.createResolver({ name: masterName, sentinels, ...this.history.options });
      this.resolver = resolver;
      resolver.on(
        'error',
        (error) => error.code === 'PROTOCOL_ERROR' && this.checker.threw(error.cause ?? error),
      );
      if (this.history.hasReader) {
        const reader = core.createFailoverStream(resolver, { role: 'replica', reconnect: true });
        reader.on('error', () => {}).resume();
        reader.write(encode(['LLEN', 'list']));
      }
      const dial = (address: NodeAddress): Socket => new Socket(this.process, this.#serverAt(address), {});
      for (const writer of this.writers) writer.connect({ resolver, process: this.process, dial });
      for (const writer of writers) writer.start();
    });
  }

  /** Needed to judge the writes after faults of the servers. */
  startReferenceClient(): void {
    this.#reference = new ReferenceClient(this.world);
  }

  /** Returns whether the condition came true in time. */
  *until(condition: () => boolean, maxMs: number, stepMs = 20): Script<boolean> {
    for (const end = this.world.clock.now + maxMs; !condition(); yield stepMs)
      if (this.world.clock.now >= end) return false;
    return true;
  }

  /**
   * Whether each writer has used this master since that time. A durable write needs no reply, which can take long. It may
   * also be refused while the master lacks one of the other nodes as its replica.
   */
  hasResumed({ name, runs }: RedisNode, since: number): boolean {
    const tags = new Set(runs.filter(({ at }) => at >= since).map(({ tag }) => tag));
    const isRefused = (write: Write): boolean =>
      this.target === name &&
      write.calledAt >= since &&
      write.lackedReplica === true &&
      isRefusedByCheck(write);
    return this.writers.every(({ writes, setup }) =>
      writes.some(
        (write) =>
          (tags.has(write.tag) && (write.reply !== undefined || setup.client === 'durable')) ||
          isRefused(write),
      ),
    );
  }

  /** Waits until all writers use the master and have all replies, and judges their writes. */
  *finish(findMaster: () => string | undefined, since: number = this.world.clock.now): Script {
    const { world, writers, checker } = this;
    const master = (): RedisNode | undefined => world.nodes.find(({ name }) => name === findMaster());
    const isDone = (node = master()): boolean => node !== undefined && this.hasResumed(node, since);
    for (const node of world.nodes) node.lagMs = 0;
    // A reset can make the sentinels forget the only replica.
    const isStuck = (node = master()): boolean =>
      !node || (world.setup.wantsReplicas && node.online.length === 0);
    if (!(yield* this.until(isDone, maxRecoveryMs)) && isStuck()) world.repair();
    if (!(yield* this.until(isDone, maxRecoveryMs)))
      return checker.fail('ends on the master', `not all writers have reached ${findMaster()}`);
    const pending = (): Read | undefined =>
      writers.flatMap(({ writes, reads }) => [...writes, ...reads]).find(({ reply }) => reply === undefined);
    for (const writer of writers) writer.stop();
    if (!(yield* this.until(() => !pending() && master() !== undefined, maxRecoveryMs, 100)) && pending())
      checker.fail('every write gets a reply', `${pending()?.tag} has none`);
    const last = master();
    if (last) this.judge(last);
  }

  judge(master: RedisNode): void {
    this.#remarks = judge(this, master, this.#reference).union(judgeReads(this, master));
  }

  #serverAt({ host, port }: NodeAddress): Server {
    const { nodes, sentinels } = this.world;
    const server = [...nodes, ...sentinels].find(
      ({ address }) => address.host === host && address.port === port,
    );
    if (server) return server;
    const unknown = new ForeignServer(this.world, host, port);
    unknown.crash();
    return unknown;
  }

  #host(): Host {
    const connect: Host['connect'] = (options) => {
      const server = this.#serverAt(options);
      if (!this.world.misrouted.has(server.name)) return new Socket(this.process, server, options);
      const foreign = new ForeignServer(this.world, `not ${server.name}`, options.port, options.host);
      const mayRead = (): boolean => this.topology !== undefined && foreign.isRecognizable(this.topology);
      return new Socket(this.process, foreign, { ...options, mayRead });
    };
    return { process: this.process, random: this.world.random.fork(), connect };
  }

  #observed(subject: Subject): Subject {
    const step: Subject['step'] = (before, observation, now) => {
      // The followers are called after each step.
      this.checker.checkFollowers(before);
      const [after, changes] = subject.step(before, observation, now);
      this.topology = after;
      if (after.master?.host !== before.master?.host) this.movedAt.push(this.world.clock.now);
      this.checker.checkTransition({ before, observation, after, changes, now });
      this.onStep?.(after);
      return [after, changes];
    };
    return { ...subject, step };
  }
}
