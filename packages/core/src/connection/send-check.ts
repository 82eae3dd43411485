import { now } from '../clock.ts';
import { advancePollClock } from '../event-loop/poll-clock.ts';
import { ReplyCheck, withoutAcknowledging, type ReplyCheckFacts } from './reply-check.ts';

/**
 * Decides whether a call was sent before any promotion. Offsets cannot show that for a call that has changed nothing, such
 * as a read.
 */
export class SendCheck {
  readonly #facts: ReplyCheckFacts;
  readonly #isReplaced: () => boolean;
  readonly #check = new ReplyCheck();
  #lastLateAt = -Infinity;

  constructor(facts: ReplyCheckFacts, isReplaced: () => boolean) {
    this.#facts = withoutAcknowledging(facts);
    this.#isReplaced = isReplaced;
  }

  /** Call this when a call is sent. Returns the time for {@link hasPassed}, which is `-Infinity` if it needs no check. */
  begin(): number {
    const sentAt = now();
    if (sentAt <= this.#facts.knownThrough()) return -Infinity;
    this.#lastLateAt = sentAt;
    advancePollClock(this.#run);
    return sentAt;
  }

  hasPassed(lateAt: number): boolean {
    return this.#check.hasPassed(lateAt);
  }

  readonly #run = (): void => {
    if (!this.#isReplaced() && this.#check.run(this.#lastLateAt, this.#facts) === 'needs-poll')
      advancePollClock(this.#run);
  };
}
