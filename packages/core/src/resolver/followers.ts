import { microtask } from '../clock.ts';
import type { Follower, FollowerCall, HeldCommands } from '../topology/state/follower.ts';

interface Member {
  readonly follower: Follower;
}

/** The followers of one resolver. An error in one follower does not affect the others. */
export class Followers {
  readonly #followers = new Set<Member>();
  readonly #onError: (error: unknown) => void;
  #held: FollowerCall | undefined;
  #cleared = false;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** The follower joins in a microtask. If traffic is held at that point, it receives `hold()`. */
  add(follower: Follower): () => void {
    // The wrapper lets the same follower be added twice and removed separately.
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

  /** The total of the followers' held commands. `undefined` outside a hold, or if no follower reports a count. */
  get waiting(): HeldCommands | undefined {
    if (!this.#held) return undefined;
    const held: HeldCommands[] = [];
    for (const { follower } of this.#followers)
      this.#tryCall(() => follower.waiting && held.push(follower.waiting));
    return held[0] && { commands: sum(held, 'commands'), bytes: sum(held, 'bytes') };
  }

  /** Removes all followers permanently, including those that have not joined yet. */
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

function sum(all: readonly HeldCommands[], field: keyof HeldCommands): number {
  return all.reduce((total, one) => total + one[field], 0);
}
