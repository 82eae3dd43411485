import { microtask } from '../clock.ts';
import type { Follower, FollowerCall, HeldCommands } from '../topology/follower.ts';

interface Member {
  readonly follower: Follower;
}

/** The one place that calls followers. */
export class Followers {
  readonly #followers = new Set<Member>();
  readonly #onError: (error: unknown) => void;
  #held: FollowerCall | undefined;
  #cleared = false;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** A follower that joins while traffic is held is told so as soon as the caller's turn is over. */
  add(follower: Follower): () => void {
    // A wrapper, so that a follower may follow twice and undo each time by itself.
    const member: Member = { follower };
    let active = true;
    microtask(() => {
      if (!active || this.#cleared) return;
      this.#followers.add(member);
      if (this.#held) this.#call(member, this.#held);
    });
    return () => {
      active = false;
      this.#followers.delete(member);
    };
  }

  notify(call: FollowerCall): void {
    this.#held = call.type === 'hold' ? call : undefined;
    for (const member of [...this.#followers]) {
      // An earlier follower may have removed this one.
      if (this.#followers.has(member)) this.#call(member, call);
    }
  }

  prepare(finishWithinMs: number): void {
    for (const member of [...this.#followers]) {
      if (this.#followers.has(member)) this.#tryCall(() => member.follower.prepare?.(finishWithinMs));
    }
  }

  /** Sums up the commands that wait in followers. `undefined` outside a hold, or if no follower reports them. */
  get waiting(): HeldCommands | undefined {
    if (!this.#held) return undefined;
    const held: HeldCommands[] = [];
    for (const { follower } of this.#followers)
      this.#tryCall(() => follower.waiting && held.push(follower.waiting));
    return held[0] && { commands: sum(held, 'commands'), bytes: sum(held, 'bytes') };
  }

  /** Final: followers that are about to join get no call either. */
  clear(): void {
    this.#cleared = true;
    this.#followers.clear();
  }

  #call({ follower }: Member, call: FollowerCall): void {
    this.#tryCall(() => {
      if (call.type === 'hold') follower.hold(call.reason);
      else if (call.type === 'move') follower.move(call.to, call.reason);
      else follower.release(call.reason);
    });
  }

  #tryCall(notify: () => void): void {
    try {
      notify();
    } catch (error) {
      this.#onError(error);
    }
  }
}

function sum(all: readonly HeldCommands[], what: keyof HeldCommands): number {
  return all.reduce((total, one) => total + one[what], 0);
}
