import { sameAddress } from '../address.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { Observation, Topology } from '../judgement/topology.ts';
import type { GuardContext } from './context.ts';
import { harmlessOrders } from './inquiry.ts';
import { Patience } from './patience.ts';
import { Vigil } from './vigil.ts';

/**
 * Has the sentinels replace a dead master sooner than they would by themselves. The guard is idle until the resolver
 * loses its connection to the master.
 */
export class Guard {
  readonly #context: GuardContext;
  readonly #patience: Patience;
  #vigil: Vigil | undefined;

  constructor(context: GuardContext) {
    this.#context = context;
    this.#patience = new Patience(context);
  }

  /** Called after each judgement. The guard acts only if the master had confirmed its role before it was lost. */
  look({ master }: Topology, seen: Observation): void {
    if (seen.type === 'sentinel' && seen.view.state === 'connected') {
      this.#checkRights(seen.sentinel);
      if (!this.#vigil) this.#restore([seen.sentinel]);
    }
    const vigil = this.#vigil;
    if (vigil && (vigil.isOver || !master || !sameAddress(master, vigil.master))) {
      this.#end();
      this.#restore(this.#context.sentinels().keys());
    }
    if (!master || seen.type !== 'role' || !sameAddress(seen.address, master)) return;
    if (seen.role.kind === 'unreachable')
      this.#vigil ??= new Vigil(master, this.#context, this.#patience, seen.role.error);
  }

  /** Reports a missing right now, and not only when the master is gone. */
  #checkRights(sentinel: string): void {
    this.#context.request(sentinel, harmlessOrders()).catch((error: unknown) => {
      if (isSwitchmasterError(error) && error.code === 'AUTH_REFUSED') this.#context.fail(error);
    });
  }

  /** Another guard may have been killed during a failover. */
  #restore(sentinels: Iterable<string>): void {
    if (!this.#context.settings.dryRun) this.#patience.restore(sentinels);
  }

  close(): void {
    this.#end();
    this.#patience.close();
  }

  #end(): void {
    this.#vigil?.close();
    this.#vigil = undefined;
  }
}
