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

/** Any object with an `emit()` method, such as `EventEmitter2` from `@nestjs/event-emitter`. */
export interface EventSink {
  emit(event: string, payload: unknown): unknown;
}

/** The field that is added to every event to identify its connection. */
export interface OfConnection {
  readonly connectionName: string;
}

/**
 * The payloads of the events that are forwarded to the `events` option, by event name.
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

/** Forwards a resolver's events to `emit`, and returns a function that stops it. */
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
