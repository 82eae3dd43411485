import type { GlideString } from '@valkey/valkey-glide';
import type { Connected, Run } from './connected.ts';

/** The connection that watches keys: a client of GLIDE connects again by itself, and the server has forgotten them then. */
interface Watcher {
  readonly connected: Connected;
  readonly connection: number;
}

/** The keys that a program watches for its next transaction. */
export class Transactions {
  readonly #run: Run;
  /** All connections that were told to watch a key since the last transaction. */
  #watchers: Watcher[] = [];

  constructor(run: Run) {
    this.#run = run;
  }

  watch(keys: GlideString[]): Promise<'OK'> {
    const watchers = this.#watchers;
    return this.#run(async (connected) => {
      const { client } = connected;
      const [answer, connection] = await Promise.all([client.watch(keys), client.clientId()]);
      watchers.push({ connected, connection });
      return answer;
    });
  }

  unwatch(): Promise<'OK'> {
    this.#watchers = [];
    return this.#run(({ client }) => client.unwatch());
  }

  /** A transaction gives `null` if its keys are no longer watched, as if a key had changed. */
  exec(...[batch, ...options]: Parameters<Connected['client']['exec']>): Promise<unknown> {
    const watchers = batch.isAtomic ? this.#watchers : [];
    if (batch.isAtomic) this.#watchers = [];
    return this.#run(
      async (connected) => {
        const { client } = connected;
        if (watchers.length === 0 || (await isWatching(connected, watchers)))
          return await client.exec(batch, ...options);
        await client.unwatch();
        return null;
      },
      { repeat: 'never' },
    );
  }
}

async function isWatching(connected: Connected, watchers: readonly Watcher[]): Promise<boolean> {
  const connection = await connected.client.clientId();
  return watchers.every((one) => one.connected === connected && one.connection === connection);
}
