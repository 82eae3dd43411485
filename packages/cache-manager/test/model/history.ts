import { seededRandom, type Random } from '../../../testing/src/random.ts';
import { createCache, type Cache } from 'cache-manager';
import type { Keyv } from 'keyv';
import { createStore } from '../../src/index.ts';
import { Deployment, sleep } from './deployment.ts';
import { Outages, settings } from './outages.ts';
import { Rules, show, type Call, type Process } from './rules.ts';
import { Server } from './server.ts';

const prefix = 'cache::';
const keys = Array.from({ length: 16 }, (_, at) => `k${at}`);
const faultsPerHistory = 6;
/** Stands for any other process, and reads from the server directly. */
const observer: Process = { id: 0, hasMemory: false };

interface Application {
  readonly process: Process;
  readonly cache: Cache;
}

/** One random run of a busy and a mostly idle store on one namespace. It needs a fake clock. */
export class History {
  operations = 0;
  readonly trace: string[] = [];
  violation: string | undefined;
  readonly #random: Random;
  readonly #outages: Outages;
  readonly #rules: Rules;
  readonly #server: Server;
  readonly #deployment: Deployment;
  readonly #running: Promise<unknown>[] = [];
  readonly #deletedAt = new Map<string, number>();
  #processes = 0;
  #values = 0;
  #isOver = false;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
    const allowsInfo = this.#random.below(4) > 0;
    this.#log(`INFO is ${allowsInfo ? 'allowed' : 'denied'}`);
    this.#outages = new Outages(allowsInfo);
    this.#rules = new Rules(this.#outages);
    this.#server = new Server(
      keys.map((key) => prefix + key),
      allowsInfo,
      {
        stored: (text) => (this.#rules.writeOf(valueOf(text)).storedAt = performance.now()),
        lost: (text) => (this.#rules.writeOf(valueOf(text)).isLost = true),
        deleting: (name, text, process) => {
          const key = name.slice(prefix.length);
          this.#deletedAt.set(key, performance.now());
          this.#log(`process ${process} unlinks ${key} = ${valueOf(text)}`);
          this.#report(this.#rules.checkDelete(key, valueOf(text), process));
        },
      },
    );
    this.#deployment = new Deployment(this.#server, this.#random);
  }

  async run(): Promise<void> {
    const workloads = [this.#work(40), this.#work(3000)];
    for (let count = 0; count < faultsPerHistory; count++) {
      await sleep(this.#random.pick([this.#random.below(300), 1000 + this.#random.below(4000)]));
      const fault = this.#deployment.randomFault();
      this.#log(`${fault.name} begins, and loses ${fault.lostMs} ms`);
      await this.#outages.during(fault);
      this.#log(`${fault.name} ends`);
      this.#running.push(
        sleep((this.#outages.latest?.end ?? 0) + 1 - performance.now()).then(() => this.#observe()),
      );
    }
    await sleep(1500);
    this.#isOver = true;
    await Promise.all(workloads);
    await Promise.all(this.#running);
    this.#observe();
  }

  /** Now and then the application is replaced, as in a deployment, and the old one finishes a few requests. */
  async #work(maxPauseMs: number): Promise<void> {
    const { below, pick } = this.#random;
    let application = this.#start();
    while (!this.#isOver) {
      await this.#burst(application);
      await sleep(below(maxPauseMs) + (below(60) === 0 ? below(3000) : 0));
      if (below(20_000) >= maxPauseMs) continue;
      this.#running.push(this.#stop(application, pick([0, 1, 3])));
      application = this.#start();
    }
    await this.#stop(application, 0);
  }

  /** Starts overlapping operations, mostly on one key. */
  async #burst({ cache }: Application): Promise<void> {
    const { below } = this.#random;
    const favorite = below(keys.length);
    for (let left = 1 + below(4); left > 0; left--) {
      this.operations++;
      this.#running.push(this.#operate(cache, `k${below(4) > 0 ? favorite : below(keys.length)}`));
      await sleep(below(8));
    }
  }

  #operate(cache: Cache, key: string): Promise<unknown> {
    const choice = this.#random.below(100);
    const value = `v${++this.#values}`;
    if (choice < 40) return cache.get(key);
    if (choice < 60) return cache.set(key, value);
    if (choice < 80) return cache.wrap(key, () => sleep(this.#random.below(10)).then(() => value));
    return choice < 97 ? cache.del(key) : cache.clear();
  }

  #start(): Application {
    const process: Process = { id: ++this.#processes, hasMemory: this.#random.below(2) === 0 };
    const keyv = createStore({
      ...settings,
      memory: process.hasMemory && settings.memory,
      client: this.#deployment.connect(process.id),
      resolver: this.#deployment.resolver,
    });
    this.#log(`process ${process.id} starts${process.hasMemory ? ' with memory' : ''}`);
    this.#record(keyv, process);
    return { process, cache: createCache({ stores: [keyv] }) };
  }

  async #stop(application: Application, lateBursts: number): Promise<void> {
    this.#log(`process ${application.process.id} disconnects`);
    application.process.disconnectedAt = performance.now();
    this.#running.push(application.cache.disconnect());
    for (let count = 0; count < lateBursts && !this.#isOver; count++) {
      await sleep(this.#random.below(50));
      await this.#burst(application);
    }
  }

  /** Records the calls that cache-manager makes, because it hides their results, and one `wrap()` makes two. */
  #record(keyv: Keyv, process: Process): void {
    for (const type of ['get', 'set', 'delete', 'clear'] as const) {
      const original = keyv[type].bind(keyv) as (...args: unknown[]) => Promise<unknown>;
      const recorded = async (key?: string, ...args: unknown[]): Promise<unknown> => {
        const call: Call = { type, process, key, start: performance.now(), end: Infinity };
        if (type === 'set') call.value = args[0] as string;
        if (type !== 'get') this.#rules.addChange(call);
        const existed = this.#server.data.has(`${prefix}${key}`);
        const result = await original(key, ...args);
        this.#finish(call, result, existed);
        return result;
      };
      Object.assign(keyv, { [type]: recorded });
    }
  }

  #finish(call: Call, result: unknown, existed: boolean): void {
    call.end = performance.now();
    if (call.type === 'get') {
      call.value =
        typeof result === 'object' ? (result as { value: string }).value : (result as string | undefined);
      const wasKept = existed && (this.#deletedAt.get(call.key ?? '') ?? -1) < call.start;
      call.hasFailed = call.value === undefined && wasKept;
    } else call.hasFailed = call.type === 'set' && result === false;
    this.#log(show(call));
    if (call.hasFailed) this.#report(this.#rules.checkFailure(call));
    else if (call.type === 'get' && call.value !== undefined) this.#report(this.#rules.checkHit(call));
  }

  #observe(): void {
    const now = performance.now();
    for (const [name, text] of this.#server.data) {
      const read = {
        process: observer,
        key: name.slice(prefix.length),
        value: valueOf(text),
        start: now,
        end: now,
      };
      this.#report(this.#rules.checkHit({ type: 'get', ...read }));
    }
  }

  #log(line: string): void {
    if (this.violation === undefined) this.trace.push(`${performance.now()} ${line}`);
  }

  #report(violation: string | undefined): void {
    this.violation ??= violation;
  }
}

function valueOf(text: string): string {
  return (JSON.parse(text) as { value: string }).value;
}
