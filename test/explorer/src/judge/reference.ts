import { RawClient } from '../clients/raw.ts';
import type { Command } from '../programs/compile.ts';
import { Run } from '../run.ts';
import type { Servers } from '../servers/servers.ts';
import type { Transcript } from '../transcript.ts';
import { World } from '../world/world.ts';
import { dataOf } from './outcome.ts';

export interface Expectation {
  readonly transcript: Transcript;
  readonly data: readonly string[];
}

/** A server that never fails. It gets commands one at a time, on a direct connection. */
export class Reference {
  readonly #servers: Servers;
  readonly #known = new Map<string, Expectation>();

  constructor(servers: Servers) {
    this.#servers = servers;
  }

  async run(commands: readonly Command[]): Promise<Expectation> {
    const key = commands.map(({ line, tag = '' }) => line + tag).join();
    const expectation = this.#known.get(key) ?? (await this.#execute(commands));
    this.#known.set(key, expectation);
    return expectation;
  }

  forget(): void {
    this.#known.clear();
  }

  async #execute(commands: readonly Command[]): Promise<Expectation> {
    const world = new World(
      this.#servers,
      { inFlight: 'reject', order: 'server first', split: 'merge' },
      'reference',
    );
    const groups = commands.map((command) => ({ when: ';', commands: [command] }));
    const plan = { groups, phases: [], gaps: [] };
    const run = new Run(world, (_, transcript) => new RawClient(world.open(), transcript), plan);
    await run.execute();
    await run.close();
    return { transcript: run.transcript, data: dataOf(world) };
  }
}
