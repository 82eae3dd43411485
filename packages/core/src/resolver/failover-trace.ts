import { tracingChannel } from 'node:diagnostics_channel';
import type { HoldEvent, ReleaseEvent, SwitchEvent, toEvent } from '../topology/events.ts';

/**
 * A failover on the tracing channel `switchmaster:failover`: `start` at the hold, `asyncEnd` at the move or release. All
 * its messages are this one object, so that a tool can keep its span by it.
 */
export interface FailoverMessage {
  readonly name: string;
  /** Missing where traffic moved without a hold. */
  readonly hold?: HoldEvent;
  /** Set at the end, if traffic moved. */
  switch?: SwitchEvent;
  /** Set at the end, if traffic stayed. If the resolver was closed, the message has neither a move nor a release. */
  release?: ReleaseEvent;
}

type TracedEvent = ReturnType<typeof toEvent>;

const channels = tracingChannel<unknown, FailoverMessage>('switchmaster:failover');

/** Tells the tracing channel of the failovers of one master. */
export class FailoverTrace {
  #current: FailoverMessage | undefined;

  record({ type, event }: TracedEvent): void {
    if (type === 'hold') this.#current = begin({ name: event.name, hold: event });
    else if (type === 'release') this.#end({ release: event });
    // The first master is no failover.
    else if (type === 'switch' && event.from) {
      this.#current ??= begin({ name: event.name });
      this.#end({ switch: event });
    }
  }

  close(): void {
    this.#end({});
  }

  #end(how: Pick<FailoverMessage, 'switch' | 'release'>): void {
    if (!this.#current) return;
    const message = Object.assign(this.#current, how);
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
