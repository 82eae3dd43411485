import { addressKey, type NodeAddress } from '../address.ts';
import { sentinelSetBrand } from '../brand.ts';
import { now } from '../clock.ts';
import { publish } from '../diagnostics.ts';
import { Emitter } from '../emitter.ts';
import { asSwitchmasterError, SwitchmasterError } from '../errors.ts';
import type { SentinelEvent } from '../judgement/events.ts';
import { admit, identityOf, knowsId, withoutSentinel } from '../judgement/membership.ts';
import { parseNotice, unknownName, type Report } from '../judgement/sentinel-messages.ts';
import type { Observation } from '../judgement/topology.ts';
import { Access } from '../wire/access.ts';
import { endpointAt } from '../wire/dial.ts';
import type { Command } from '../wire/command.ts';
import type { Reply } from '../wire/resp/reply.ts';
import type { CheckedSetOptions, SentinelSet, Watcher } from './contract.ts';
import { Link } from './link.ts';
import {
  countNotice,
  foreignSentinelError,
  isGone,
  isListed,
  isNews,
  isSame,
  newEntry,
  tellsNoEvents,
  viewOf,
  type Entry,
} from './sentinel-entry.ts';
import { WatchedName } from './watched-name.ts';

/** How often the sentinels are asked if one of them publishes no events. */
const withoutEventsMs = 1000;

/** The limit of known sentinels. No real deployment has more, so a sentinel that names more is wrong. */
const maxSentinels = 64;

/** Keeps a link to each sentinel, configured or learnt, and passes their news on to the watchers. */
export class SentinelLinks implements SentinelSet {
  /** How long a dead sentinel may count as present: until its answer to a `PING` is overdue. */
  readonly outOfSightAfterMs: number;
  /** A private field, because a printed set must not show credentials. */
  readonly #options: CheckedSetOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #names = new Map<string, WatchedName>();
  readonly #emitter = new Emitter<{ sentinel: SentinelEvent }>();
  /** Configured addresses whose sentinel is connected under another address, by its id. */
  readonly #twins = new Map<string, NodeAddress[]>();
  /** The questions that sentinels refuse, for watchers that join later. */
  readonly #restrictions: Observation[] = [];
  #closed = false;

  constructor(options: CheckedSetOptions) {
    this.#options = options;
    this.outOfSightAfterMs = options.pingIntervalMs + options.commandTimeoutMs;
    Object.defineProperty(this, sentinelSetBrand, { value: true });
    for (const address of options.addresses) this.#add(address, 'configured', undefined);
  }

  get sentinels(): SentinelSet['sentinels'] {
    return [...this.#entries.values()].map(({ address, state, origin }) =>
      Object.freeze({ ...address, state, origin }),
    );
  }

  assertOpen(): void {
    if (this.#closed)
      throw new SwitchmasterError('CLOSED', 'the sentinel set given in `sentinels` was closed');
  }

  /** Tells the watcher everything that is known, and from then on all news. */
  join(watcher: Watcher): () => void {
    const { name } = watcher;
    const watched = this.#names.get(name) ?? new WatchedName(() => this.ask(name, undefined));
    this.#names.set(name, watched);
    watched.watchers.add(watcher);
    for (const restriction of this.#restrictions) watcher.observe(restriction);
    for (const entry of this.#entries.values()) {
      watcher.observe(viewOf(entry));
      this.#ask(entry, name);
    }
    return () => {
      if (!watched.watchers.delete(watcher) || watched.watchers.size > 0) return;
      watched.close();
      this.#names.delete(name);
    };
  }

  /** Asks one sentinel for a master name, or all. */
  ask(name: string, key: string | undefined): void {
    for (const entry of this.#entries.values()) {
      if (key === undefined || entry.key === key) this.#ask(entry, name);
    }
  }

  /** Sends commands to one sentinel, over its open connection. */
  async request(key: string, commands: readonly Command[]): Promise<Reply[]> {
    return (await this.#entries.get(key)?.link.request(commands)) ?? [];
  }

  on(event: 'sentinel', listener: (event: SentinelEvent) => void): () => void {
    return this.#emitter.on(event, listener);
  }

  close(): Promise<void> {
    this.#closed = true;
    for (const entry of this.#entries.values()) entry.link.close();
    this.#entries.clear();
    for (const watched of this.#names.values()) watched.close();
    this.#names.clear();
    this.#emitter.clear();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #add(address: NodeAddress, origin: Entry['origin'], id: string | undefined): void {
    const key = addressKey(address);
    if (this.#entries.has(key)) return;
    const access = new Access((restriction) => this.#restricted({ type: 'restriction', restriction }));
    const endpoint = endpointAt(address, 'sentinel', this.#options.server, this.#options, access);
    const link = new Link(endpoint, this.#options, {
      connected: (linkId) => this.#connected(entry, linkId),
      lost: (error, lastSeenAt) => this.#lost(entry, error, lastSeenAt),
      message: (channel, payload) => this.#message(entry, channel, payload),
    });
    const entry: Entry = newEntry({ key, address, origin, link, id });
    this.#entries.set(key, entry);
    this.#tell(viewOf(entry));
    if (origin === 'learnt') this.#announce(entry, 'learnt');
  }

  #connected(entry: Entry, id: string | undefined): void {
    // The last error stays until the sentinel has answered.
    Object.assign(entry, { state: 'connected', id: id ?? entry.id, lastSeenAt: now() });
    const twin = [...this.#entries.values()].find(
      (one) => one !== entry && one.id !== undefined && one.id === id,
    );
    if (twin?.state === 'connected') return this.#keepOne(entry, twin);
    if (twin?.origin === 'learnt') this.#forget(twin);
    this.#tell(viewOf(entry));
    this.#announce(entry, 'connected');
    for (const name of this.#names.keys()) this.#ask(entry, name);
  }

  /** A sentinel with two addresses keeps one connection, to its configured address if it has one. */
  #keepOne(entry: Entry, twin: Entry): void {
    const spare = entry.origin === 'configured' && twin.origin === 'learnt' ? twin : entry;
    const kept = spare === entry ? twin : entry;
    if (spare.origin === 'configured' && spare.id !== undefined) {
      this.#twins.set(spare.id, [...(this.#twins.get(spare.id) ?? []), spare.address]);
    }
    this.#forget(spare);
    if (kept === entry) this.#connected(entry, entry.id);
  }

  #lost(entry: Entry, error: Error, lastSeenAt: number): void {
    const news = entry.state !== 'lost';
    for (const { accepted } of this.#names.values()) accepted.delete(entry.key);
    Object.assign(entry, { state: 'lost', error, lastSeenAt });
    this.#tell(viewOf(entry));
    if (news) this.#announce(entry, 'lost');
    for (const address of this.#twins.get(entry.id ?? '') ?? []) this.#add(address, 'configured', undefined);
    this.#twins.delete(entry.id ?? '');
  }

  #message(entry: Entry, channel: string, payload: string): void {
    entry.lastSeenAt = now();
    const [name, notice] = parseNotice(channel, payload) ?? [];
    const watched = name === undefined ? undefined : this.#names.get(name);
    if (name === undefined || notice === undefined || watched === undefined) return;
    const tooMany = countNotice(entry, name);
    if (tooMany) return entry.link.drop(tooMany);
    const isTrusted = watched.accepted.has(entry.key) || knowsId(watched.membership, entry.id ?? '');
    if (!isTrusted) return this.#ask(entry, name);
    for (const watcher of this.#watchersOf(name))
      watcher.observe({ type: 'notice', sentinel: entry.key, notice });
  }

  #ask(entry: Entry, name: string): void {
    if (entry.state !== 'connected') return;
    if (entry.asking.has(name)) return void entry.asking.set(name, 'again');
    entry.asking.set(name, 'once');
    void this.#inquire(entry, name).finally(() => {
      const again = entry.asking.get(name) === 'again';
      entry.asking.delete(name);
      this.#names.get(name)?.askEach(this.#refreshMs(name));
      if (again && !this.#closed) this.#ask(entry, name);
    });
  }

  async #inquire(entry: Entry, name: string): Promise<void> {
    const askedAt = now();
    try {
      const report = await entry.link.report(name);
      if (this.#entries.get(entry.key) !== entry) return;
      if (!this.#admit(entry, name, report)) return this.#reject(entry, name);
      entry.error = undefined;
      entry.peers.set(name, report.peers);
      if (report.isWhole) entry.incomplete.delete(name);
      else entry.incomplete.add(name);
      this.#learn(report);
      for (const watcher of this.#watchersOf(name)) {
        watcher.observe({ type: 'report', sentinel: entry.key, report, askedAt });
      }
    } catch (error) {
      // A lost link reports itself. Everything else is a wrong answer.
      if (entry.state !== 'connected' || this.#entries.get(entry.key) !== entry) return;
      entry.error = error as Error;
      this.#tell(viewOf(entry));
      const failure = asSwitchmasterError(error, 'PROTOCOL_ERROR');
      if (isNews(entry, name, failure)) for (const watcher of this.#watchersOf(name)) watcher.fail(failure);
    }
  }

  /** Whether the report may be used: it must not come from another deployment. */
  #admit(entry: Entry, name: string, report: Report): boolean {
    const watched = this.#names.get(name);
    if (watched === undefined || report.master === undefined) return true;
    const identity = identityOf(entry.id, report, entry.origin === 'configured');
    const [membership, verdict] = admit(watched.membership, entry.key, identity, {
      connected: watched.accepted,
      isMasterUp: [...watched.watchers].some((watcher) => watcher.isMasterUp?.()),
      addressCount: this.#options.addresses.length,
    });
    watched.membership = membership;
    if (verdict === 'replacement') {
      const previous = [...this.#entries.values()].filter(({ key }) => watched.accepted.has(key));
      watched.accepted.clear();
      for (const one of previous) one.peers.delete(name);
      for (const one of previous) this.#reject(one, name);
    }
    if (verdict !== 'foreign') watched.accepted.add(entry.key);
    return verdict !== 'foreign';
  }

  /** Drops the connection to a foreign sentinel, so that its host name is resolved again. */
  #reject(entry: Entry, name: string): void {
    const error = foreignSentinelError(entry, name);
    entry.peers.delete(name);
    if (isNews(entry, name, error)) for (const watcher of this.#watchersOf(name)) watcher.fail(error);
    if ([...this.#names.values()].some(({ accepted }) => accepted.has(entry.key))) {
      // It is the right sentinel for another master name, so the connection stays.
      const seen = { type: 'report', sentinel: entry.key, report: unknownName, askedAt: now() } as const;
      for (const watcher of this.#watchersOf(name)) watcher.observe(seen);
    } else if (entry.origin === 'learnt' && !isListed(entry, this.#entries)) this.#forget(entry);
    else entry.link.drop(error);
  }

  #refreshMs(name: string): number {
    const { refreshIntervalMs } = this.#options;
    const isUntold = [...this.#entries.values()].some((entry) => tellsNoEvents(entry, name));
    return isUntold ? Math.min(refreshIntervalMs, withoutEventsMs) : refreshIntervalMs;
  }

  #learn({ peers }: Report): void {
    for (const { id, address } of peers) {
      const known = [...this.#entries.values()].find((one) => isSame(one, id, address));
      if (known) known.id ??= id || undefined;
      else if (this.#entries.size < maxSentinels) this.#add(address, 'learnt', id || undefined);
    }
    for (const entry of this.#entries.values()) if (isGone(entry, this.#entries)) this.#forget(entry);
  }

  #forget(entry: Entry): void {
    entry.link.close();
    this.#entries.delete(entry.key);
    for (const watched of this.#names.values()) {
      watched.accepted.delete(entry.key);
      // The last member is kept, because it is the only record of which deployment is ours.
      if (watched.membership.members.size > 1)
        watched.membership = withoutSentinel(watched.membership, entry.key);
    }
    this.#tell({ type: 'forgotten', sentinel: entry.key });
    this.#announce(entry, 'forgotten');
  }

  #watchersOf(name: string): Watcher[] {
    return [...(this.#names.get(name)?.watchers ?? [])];
  }

  #restricted(restriction: Observation): void {
    this.#restrictions.push(restriction);
    this.#tell(restriction);
  }

  #tell(observation: Observation): void {
    const all = [...this.#names.values()].flatMap(({ watchers }) => [...watchers]);
    for (const watcher of all) watcher.observe(observation);
  }

  #announce(entry: Entry, state: SentinelEvent['state']): void {
    const cause = state === 'lost' ? entry.error : undefined;
    const error = cause && asSwitchmasterError(cause, 'SENTINELS_UNREACHABLE');
    const event: SentinelEvent = Object.freeze({ address: entry.address, state, error, at: now() });
    publish('sentinel', event);
    this.#emitter.emit('sentinel', event);
  }
}
