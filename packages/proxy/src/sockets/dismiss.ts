import type { Socket } from 'node:net';

const patienceMs = 1000;

/** Closes a client that may still be sending. If its connection were cut at once, it would not read the last message. */
export function dismiss(client: Socket, problem?: string): void {
  client.end(problem === undefined ? '' : `-ERR switchmaster: ${problem.replaceAll(/\s+/g, ' ')}\r\n`);
  client.resume();
  const timer = setTimeout(() => client.destroy(), patienceMs);
  client.once('close', () => clearTimeout(timer));
}
