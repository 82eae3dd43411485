import { setTimeout as sleep } from 'node:timers/promises';
import type { Keyv } from 'keyv';

interface Session {
  readonly user: string;
  readonly visits: number;
}

/** Redis holds the only copy, and a miss would log the user out. The timeouts outlast a failover. */
export const sessionOptions = { throwOnErrors: true, readTimeoutMs: 10_000, writeTimeoutMs: 10_000 };

/** Simulates returning visitors. Each visit reads a session and writes it back with a new TTL. */
export class Visitors {
  readonly #keyv: Keyv;
  readonly #ids: readonly string[];
  readonly #loggedOut = new Set<string>();
  #running: Promise<void> | undefined;
  #isStopped = false;
  #visits = 0;
  #longestMs = 0;

  constructor(keyv: Keyv, count: number) {
    this.#keyv = keyv;
    this.#ids = Array.from({ length: count }, (_, i) => `session:${i}`);
  }

  /** How many visits succeeded. */
  get visits(): number {
    return this.#visits;
  }

  /** Visitors whose session was missing when they came. */
  get loggedOut(): readonly string[] {
    return [...this.#loggedOut];
  }

  /** The duration of the longest visit since the last call. */
  takeLongestMs(): number {
    const longest = this.#longestMs;
    this.#longestMs = 0;
    return longest;
  }

  /** Logs all visitors in, and starts `perSecond` visits per second. */
  async start(perSecond: number): Promise<void> {
    await Promise.all(this.#ids.map((id) => this.#save(id, { user: id, visits: 0 })));
    this.#running = this.#run(perSecond);
  }

  /** Stops the visits, and returns the visitors whose session is missing. */
  async stop(): Promise<readonly string[]> {
    this.#isStopped = true;
    await this.#running;
    const sessions = await this.#keyv.getMany<Session>([...this.#ids]);
    return this.#ids.filter((_, at) => sessions[at] === undefined);
  }

  async #run(perSecond: number): Promise<void> {
    const from = performance.now();
    const inFlight = new Set<Promise<void>>();
    for (let count = 0; !this.#isStopped; await sleep(2)) {
      const due = ((performance.now() - from) * perSecond) / 1000;
      for (; count < due; count++) {
        const visit = this.#visit(this.#ids[count % this.#ids.length] ?? '');
        inFlight.add(visit);
        void visit.then(() => inFlight.delete(visit));
      }
    }
    await Promise.all(inFlight);
  }

  async #visit(id: string): Promise<void> {
    const at = performance.now();
    const session = await this.#keyv.get<Session>(id);
    if (!session) {
      this.#loggedOut.add(id);
      return;
    }
    await this.#save(id, { ...session, visits: session.visits + 1 });
    this.#visits++;
    this.#longestMs = Math.max(this.#longestMs, performance.now() - at);
  }

  async #save(id: string, session: Session): Promise<void> {
    await this.#keyv.set(id, session, 30 * 60_000);
  }
}
