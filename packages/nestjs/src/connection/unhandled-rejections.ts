/*
 * Closing a client rejects its commands. Some libraries, such as socket.io's adapter, do not handle those promises, and
 * Node.js would end the process before the other shutdown hooks have finished. The promises are out of reach, because
 * libraries derive new ones from them, so the rejections are recognized by their errors.
 */
import { setImmediate } from 'node:timers';
import { isSwitchmasterError } from '@switchmaster/core';

/** The errors of ioredis and node-redis for a closed client. They have no code. */
const closedMessage = /^(Connection is closed\.|The client is closed|Disconnects client)$/;

export function isClosedError(reason: unknown): reason is Error {
  if (isSwitchmasterError(reason)) return reason.code === 'CLOSED' || reason.code === 'IN_DOUBT';
  return reason instanceof Error && closedMessage.test(reason.message);
}

/**
 * Passes unhandled rejections to `handle`, until the returned function is called. If it returns `false`, Node.js treats them
 * as usual. A listener could not do this: it would disable the default for all rejections, and other listeners might exit.
 */
export function interceptRejections(handle: (reason: unknown) => boolean): () => void {
  const target: { emit: (...args: never[]) => unknown } = process;
  const original = target.emit;
  let isActive = true;
  function emit(this: unknown, ...args: unknown[]): unknown {
    if (isActive && args[0] === 'unhandledRejection' && handle(args[1])) return true;
    return Reflect.apply(original, this, args);
  }
  target.emit = emit;
  // Node.js reports a rejection only after the current microtasks.
  return () =>
    void setImmediate(() => {
      isActive = false;
      if (target.emit === emit) target.emit = original;
    });
}
