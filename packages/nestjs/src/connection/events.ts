import type {
  GuardEvent,
  HoldEvent,
  LossEvent,
  MinorityEvent,
  ReleaseEvent,
  Resolver,
  SentinelEvent,
  StaleMasterEvent,
  SwitchEvent,
} from '@switchmaster/core';

/** The part of an event emitter that is used, such as that of `@nestjs/event-emitter`. */
export interface EventSink {
  emit(event: string, payload: unknown): unknown;
}

/** The connection of an event. */
export interface OfConnection {
  readonly connectionName: string;
}

/**
 * The events that go to the option `events`, by name.
 *
 * @example
 * @OnEvent('switchmaster.switch')
 * onSwitch({ connectionName, to }: SwitchmasterEvents['switchmaster.switch']) {}
 */
export interface SwitchmasterEvents {
  'switchmaster.hold': HoldEvent & OfConnection;
  'switchmaster.switch': SwitchEvent & OfConnection;
  'switchmaster.release': ReleaseEvent & OfConnection;
  'switchmaster.stale-master': StaleMasterEvent & OfConnection;
  'switchmaster.loss': LossEvent & OfConnection;
  'switchmaster.minority': MinorityEvent & OfConnection;
  'switchmaster.guard': GuardEvent & OfConnection;
  'switchmaster.sentinel': SentinelEvent & OfConnection;
}

const names = ['hold', 'switch', 'release', 'stale-master', 'loss', 'minority', 'guard', 'sentinel'] as const;

/** Passes a resolver's events on until the returned function is called. */
export function forwardEvents(
  resolver: Resolver,
  connectionName: string,
  emit: EventSink['emit'],
): () => void {
  const unsubscribe = names.map((name) =>
    resolver.on(name, (event) => void emit(`switchmaster.${name}`, { connectionName, ...event })),
  );
  return () => unsubscribe.forEach((off) => off());
}
