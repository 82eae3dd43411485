import { errorMonitor, EventEmitter } from 'node:events';
import { selfOf } from './internals.ts';

const emitters = new WeakMap<object, EventEmitter>();

/**
 * Returns the emitter on which this package listens to a client or pool, so that `removeAllListeners()` removes only the
 * application's listeners. It receives each event first. From then on, an `error` without a listener does not throw.
 */
export function ownEvents(view: EventEmitter): EventEmitter {
  const self = selfOf(view);
  const known = emitters.get(self);
  if (known) return known;
  const own = new EventEmitter().on('error', () => {});
  emitters.set(self, own);
  // Without any listener left, Node.js would give a view a list of listeners of its own, which node-redis never calls.
  self.on(Symbol('switchmaster'), () => {});
  self.emit = function (this: EventEmitter, event: string | symbol, ...args: unknown[]): boolean {
    own.emit(event, ...args);
    const isUnhandled = event === 'error' && this.listenerCount('error') === 0;
    return EventEmitter.prototype.emit.call(this, isUnhandled ? errorMonitor : event, ...args);
  };
  return own;
}
