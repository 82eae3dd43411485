import { onTestFinished } from 'vitest';
import type { StoreOptions } from '../src/options/options.ts';
import { SwitchmasterStore } from '../src/keyv/store.ts';

/** A client with its own data. The test decides which commands it refuses, and when the replies arrive. */
export class ScriptedClient {
  readonly isOpen = true;
  readonly isReady = true;
  readonly data: Map<string, string> = new Map([['cache::key', 'old']]);
  /** The commands that fail at once, ahead of any delayed replies. */
  refused: readonly string[] = [];
  #delay: { readonly names: readonly string[]; readonly ended: Promise<void> } | undefined;
  #nextStart: Promise<void> | undefined;

  /** These commands still run at once. Returns a function that delivers their replies. */
  delayReplies(...names: string[]): () => void {
    let deliver = (): void => {};
    this.#delay = { names, ended: new Promise((resolve) => (deliver = resolve)) };
    onTestFinished(() => deliver());
    return deliver;
  }

  /** Later commands overtake the next one. Returns a function that runs it. */
  delayNextCommand(): () => void {
    let run = (): void => {};
    this.#nextStart = new Promise((resolve) => (run = resolve));
    onTestFinished(() => run());
    return run;
  }

  async sendCommand([name = '', ...args]: readonly string[]): Promise<unknown> {
    if (this.refused.includes(name)) throw new Error('The queue is full');
    const start = this.#nextStart;
    this.#nextStart = undefined;
    if (start) await start;
    const reply = this.#run(name, args);
    if (this.#delay?.names.includes(name)) await this.#delay.ended;
    return reply;
  }

  async connect(): Promise<void> {}
  destroy(): void {}
  on(): void {}

  #run(name: string, args: readonly string[]): unknown {
    const [key = '', value = ''] = args;
    const replies: Record<string, () => unknown> = {
      GET: () => this.data.get(key) ?? null,
      EXISTS: () => Number(this.data.has(key)),
      SET: () => this.data.set(key, value) && 'OK',
      UNLINK: () => args.filter((one) => this.data.delete(one)).length,
      SCAN: () => ['0', [...this.data.keys()]],
    };
    return replies[name]?.();
  }
}

/** Creates a store whose `key` has the value `old`, and whose breaker stays closed. */
export async function createScriptedStore(
  options: StoreOptions = {},
): Promise<[SwitchmasterStore, ScriptedClient]> {
  const client = new ScriptedClient();
  const timeouts = { readTimeoutMs: 20_000, writeTimeoutMs: 20_000, clearTimeoutMs: 20_000 };
  const store = new SwitchmasterStore({ client, breaker: { failures: 1000 }, ...timeouts, ...options });
  onTestFinished(async () => {
    client.refused = [];
    await store.disconnect();
  });
  await store.on('error', () => {}).ready();
  return [store, client];
}
