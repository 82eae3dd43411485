import { shared } from '../cross-copy.ts';

/** All copies of this package share one listener, which is registered only while there are callbacks. */
const exit = shared('process-exit', () => {
  const callbacks = new Set<() => void>();
  return { callbacks, listener: (): void => callbacks.forEach((callback) => callback()) };
});

/** Calls `callback` when the process exits, unless the returned function has been called. */
export function onProcessExit(callback: () => void): () => void {
  // It comes first, because an application's listener may end the process at once by calling `process.exit()`.
  if (exit.callbacks.size === 0) process.prependListener('exit', exit.listener);
  exit.callbacks.add(callback);
  return () => {
    if (exit.callbacks.delete(callback) && exit.callbacks.size === 0) process.off('exit', exit.listener);
  };
}
