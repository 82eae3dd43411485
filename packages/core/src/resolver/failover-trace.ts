import { tracingChannel } from 'node:diagnostics_channel';
import type { HoldEvent, ReleaseEvent, SwitchEvent, toEvent } from '../topology/reporting/events.ts';

/**
 * A message on the tracing channel `switchmaster:failover`. `start` is published at the hold, and `asyncEnd` at the
 * move or release. All events of one failover carry the same object, so it can be used as the key of a span.
 */
export interface FailoverMessage {
  readonly name: string;
  /** Absent if traffic moved without a hold. */
  readonly hold?: HoldEvent;
  /** Set at the end if traffic moved to a new master. */
  switch?: SwitchEvent;
  /**
   * Set at the end if traffic stayed on the same master. Neither this nor `switch` is set if the resolver was closed.
   */
  release?: ReleaseEvent;
}

type TracedEvent = ReturnType<typeof toEvent>;

const channels = tracingChannel<FailoverMessage>('switchmaster:failover');

/** Publishes the failovers of one master on the tracing channel. */
export class FailoverTrace {
  #current: FailoverMessage | undefined;

  record({ type, event }: TracedEvent): void {
    if (type === 'hold') this.#current = begin({ name: event.name, hold: event });
    else if (type === 'release') this.#end({ release: event });
    // Discovering the first master is not a failover.
    else if (type === 'switch' && event.from) {
      this.#current ??= begin({ name: event.name });
      this.#end({ switch: event });
    }
  }

  close(): void {
    this.#end({});
  }

  #end(outcome: Pick<FailoverMessage, 'switch' | 'release'>): void {
    if (!this.#current) return;
    const message = Object.assign(this.#current, outcome);
    this.#current = undefined;
    channels.asyncStart.publish(message);
    channels.asyncEnd.publish(message);
  }
}

function begin(message: FailoverMessage): FailoverMessage {
  channels.start.publish(message);
  channels.end.publish(message);
  return message;
}
