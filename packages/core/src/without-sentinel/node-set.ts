import { isIP } from 'node:net';
import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { after, now, pause } from '../clock.ts';
import { closingController } from '../closing.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { SentinelView } from '../judgement/consensus.ts';
import type { Observation } from '../judgement/topology.ts';
import { askRole, openNode } from '../nodes/node.ts';
import type { CheckedSetOptions, Watcher } from '../sentinels/contract.ts';
import { backoff, type Backoff } from '../wire/backoff.ts';
import type { Connection } from '../wire/connection.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import type { Reply } from '../wire/resp/reply.ts';
import { masterAmong, replicasAmong, saysSo, whyNone, type NodeAnswer } from './answers.ts';
import { lookUp } from './names.ts';

/** The nodes of a deployment without Sentinel, and how to ask them. */
export interface CheckedNodes extends Omit<CheckedSetOptions, 'kind'> {
  readonly kind: 'node';
  /** The given addresses. A host name may lead to several nodes, and to others tomorrow. */
  readonly addresses: readonly NodeAddress[];
  /** How long to wait for the other nodes once one says `master`. */
  readonly discoveryTimeoutMs: number;
}

/** Stands in reports for the address of a sentinel. */
const reporter = 'nodes';

/**
 * Replaces the sentinels if there are none: asks all nodes for their role, and reports the master. It asks often
 * while there is no master or something seems wrong, and rarely otherwise.
 */
export class NodeSet {
  /** There is no majority to lose. */
  readonly outOfSightAfterMs: number = Infinity;
  readonly #options: CheckedNodes;
  readonly #watchers = new Set<Watcher>();
  readonly #closing = closingController();
  /** The host name of each address, since certificates are made out to names. */
  readonly #hostNames = new Map<string, string>();
  #known: readonly Observation[] = [];
  #master: NodeAddress | undefined;
  #epoch = 0;
  #told: string | undefined;
  #asking: 'once' | 'again' | undefined;
  #backoff: Backoff;
  #cancel: () => void = () => {};

  constructor(options: CheckedNodes) {
    this.#options = options;
    this.#backoff = backoff(options.backoff);
    void this.#ask();
  }

  assertOpen(): void {}

  /** Tells the watcher everything that is known, and from then on all changes. */
  join(watcher: Watcher): () => void {
    this.#watchers.add(watcher);
    for (const observation of this.#known) watcher.observe(observation);
    return () => this.#watchers.delete(watcher);
  }

  ask(): void {
    void this.#ask();
  }

  /** There is no sentinel that could fail over. */
  request(): Promise<Reply[]> {
    return Promise.resolve([]);
  }

  /** Sentinels have events, and there are none. */
  on(): () => void {
    return () => {};
  }

  close(): Promise<void> {
    this.#closing.abort();
    this.#cancel();
    this.#watchers.clear();
    return Promise.resolve();
  }

  /** How dialling differs for a node that no sentinel has named. */
  complete(endpoint: Endpoint): Endpoint {
    const servername = this.#hostNames.get(addressKey(endpoint.address));
    const tls = endpoint.tls && servername ? { servername, ...endpoint.tls } : endpoint.tls;
    return { ...endpoint, tls, isAlone: true };
  }

  async #ask(): Promise<void> {
    this.#cancel();
    if (this.#asking) {
      this.#asking = 'again';
      return;
    }
    this.#asking = 'once';
    const askedAt = now();
    const answers = await this.#answers();
    if (this.#closing.signal.aborted) return;
    const isAskedAgain = (this.#asking as string) === 'again';
    this.#asking = undefined;
    this.#judge(answers, askedAt);
    const isFound = this.#master !== undefined && saysSo(answers, this.#master);
    const delayMs = isFound
      ? this.#options.refreshIntervalMs * (0.8 + Math.random() * 0.4)
      : this.#backoff.delayMs;
    this.#backoff = isFound ? backoff(this.#options.backoff) : this.#backoff.next();
    this.#cancel = after(isAskedAgain ? 0 : delayMs, () => void this.#ask());
  }

  #judge(answers: readonly NodeAnswer[], askedAt: number): void {
    const master = masterAmong(answers, this.#master);
    if (master && !(this.#master && sameAddress(master, this.#master))) {
      this.#master = master;
      this.#epoch += 1;
    }
    const error = master ? undefined : whyNone(answers);
    this.#known = [this.#view(error), ...(this.#master ? [this.#report(answers, askedAt)] : [])];
    for (const watcher of [...this.#watchers]) {
      for (const observation of this.#known) watcher.observe(observation);
      if (error && error.message !== this.#told) watcher.fail(error);
    }
    this.#told = error?.message;
  }

  #view(error: SwitchmasterError | undefined): Observation {
    const [address = { host: 'localhost', port: 6379 }] = this.#options.addresses;
    const view: SentinelView = {
      ...{ address, id: undefined, configured: true, state: 'connected', lastSeenAt: now() },
      ...{ report: undefined, error },
    };
    return { type: 'sentinel', sentinel: reporter, view };
  }

  #report(answers: readonly NodeAnswer[], askedAt: number): Observation {
    const report = {
      ...{ master: this.#master, configEpoch: this.#epoch, replicas: replicasAmong(answers) },
      ...{ leading: false, failover: undefined, undemoted: [], peers: [], tickMs: undefined },
    };
    return { type: 'report', sentinel: reporter, report, askedAt };
  }

  /** Once a node says `master`, the others have only a moment more to answer. */
  async #answers(): Promise<NodeAnswer[]> {
    const answers: NodeAnswer[] = [];
    const asked = new Set<string>();
    const over = new AbortController();
    let found = (): void => {};
    const enough = new Promise<void>((resolve) => (found = resolve)).then(() =>
      pause(this.#options.discoveryTimeoutMs, over.signal),
    );
    const hear = (answer: NodeAnswer): void => {
      answers.push(answer);
      if (answer.role.kind === 'master') found();
    };
    const all = this.#options.addresses.map(async (node) => {
      const addresses = (await this.#lookUp(node, hear)).filter((one) => !asked.has(addressKey(one)));
      for (const one of addresses) asked.add(addressKey(one));
      await Promise.all(addresses.map(async (address) => hear({ address, role: await this.#role(address) })));
    });
    await Promise.race([Promise.all(all), enough]);
    over.abort();
    return [...answers];
  }

  async #lookUp(node: NodeAddress, hear: (answer: NodeAnswer) => void): Promise<NodeAddress[]> {
    const { server, connectTimeoutMs } = this.#options;
    try {
      const addresses = await lookUp(node, server.lookup, connectTimeoutMs);
      if (!isIP(node.host)) for (const one of addresses) this.#hostNames.set(addressKey(one), node.host);
      return addresses;
    } catch (error) {
      hear({ address: node, role: { kind: 'unreachable', error: error as Error } });
      return [];
    }
  }

  async #role(address: NodeAddress): Promise<NodeAnswer['role']> {
    const endpoint = this.complete(endpointAt(address, 'node', this.#options.server, this.#options));
    let connection: Connection | undefined;
    try {
      connection = await openNode(endpoint, this.#closing.signal);
      return await askRole(connection, endpoint);
    } catch (error) {
      return { kind: 'unreachable', error: error as Error };
    } finally {
      connection?.destroy();
    }
  }
}
