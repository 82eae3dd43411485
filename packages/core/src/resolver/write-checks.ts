import { sameAddress, type NodeAddress } from '../address.ts';
import { isHandoverPending } from '../topology/holds/handover.ts';
import { confirmUntil } from '../topology/holds/pending-promotion.ts';
import { safeUntil } from '../topology/holds/safe-until.ts';
import { confirmedThrough } from '../topology/loss/confirmation.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { CutOffTimeout } from './cut-off-timeout.ts';
import type { TopologyOwner } from './topology-owner.ts';

/** Tells clients when a write is safe to acknowledge. They call it for every command, so results are cached. */
export class WriteChecks {
  readonly #owner: TopologyOwner;
  readonly #acknowledgements: Acknowledgements;
  readonly #cutOff = new CutOffTimeout();
  #confirmsByOffsets = false;
  #isHandoverPending = false;
  /** The last result of {@link confirmedThrough} for the current topology. */
  #confirmed: { readonly node: NodeAddress; readonly through: number } | undefined;

  constructor(owner: TopologyOwner, pollMaster: () => void) {
    this.#owner = owner;
    this.#acknowledgements = new Acknowledgements(pollMaster);
  }

  /** When the latest acknowledged reply was read. */
  get acknowledgedThrough(): number {
    return this.#acknowledgements.through;
  }

  get isHandoverPending(): boolean {
    return this.#isHandoverPending;
  }

  /** Call this after each change of the topology. */
  update(at: number): void {
    const { topology } = this.#owner;
    this.#confirmed = undefined;
    this.#cutOff.update(topology);
    this.#isHandoverPending = isHandoverPending(topology, at);
  }

  /** Returns {@link safeUntil}. The reply check calls this before it accepts a reply. */
  checkReply(readAt: number): number {
    const until = safeUntil(this.#owner.topology);
    this.#acknowledgements.record(Math.min(readAt, until));
    if (readAt !== -Infinity) this.#cutOff.start();
    return until;
  }

  confirmUntil(): number {
    return Math.max(confirmUntil(this.#owner.topology), this.#cutOff.confirmUntil);
  }

  confirmedThrough(node: NodeAddress): number {
    this.#startConfirmingByOffsets();
    if (this.#confirmed === undefined || !sameAddress(this.#confirmed.node, node))
      this.#confirmed = { node, through: confirmedThrough(this.#owner.topology, node) };
    return this.#confirmed.through;
  }

  /** From now on, each failover has the polls and the earlier hold that {@link confirmedThrough} needs. */
  #startConfirmingByOffsets(): void {
    // Inside a listener, the observation is only queued, so the topology does not show it yet.
    if (this.#confirmsByOffsets) return;
    this.#confirmsByOffsets = true;
    this.#owner.observe({ type: 'confirms-by-offsets' });
  }
}
