/* Jest's fake timers replace `process.nextTick()`, on which ioredis relies. Nothing here has an effect without them. */
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers';

function isNextTickFake(): boolean {
  return 'clock' in Reflect.get(process, 'nextTick');
}

/** ioredis starts its handshake in the next tick if a stream is open, and on an event if it is still connecting. */
export function connectWithoutNextTick(stream: Duplex): void {
  if (!isNextTickFake()) return;
  Object.defineProperty(stream, 'connecting', { value: true, configurable: true });
  setImmediate(() => {
    Reflect.deleteProperty(stream, 'connecting');
    if (!stream.destroyed) for (const event of ['connect', 'secureConnect']) stream.emit(event);
  });
}

/** A socket for a failed attempt. ioredis handles a destroyed one in the next tick, and one that is connecting on its events. */
export function failedSocket(connector: { readonly firstError: Error | undefined }): Socket {
  const socket = new Socket();
  if (!isNextTickFake()) return socket.destroy();
  setImmediate(() => socket.on('error', () => {}).destroy(connector.firstError));
  return Object.assign(socket, { connecting: true });
}

/** ioredis emits a new status in the next tick. The Nest module and the cache store wait for these events. */
export function emitWithoutNextTick(setStatus: () => void): void {
  if (!isNextTickFake()) return setStatus();
  const fake = Reflect.get(process, 'nextTick');
  process.nextTick = (emit: (...args: unknown[]) => void, ...args: unknown[]) =>
    void Promise.resolve().then(() => emit(...args));
  try {
    setStatus();
  } finally {
    process.nextTick = fake;
  }
}
