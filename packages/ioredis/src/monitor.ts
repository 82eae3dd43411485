import { optionsOf, type Client, type Command } from './internals.ts';

/**
 * Enters monitor mode as soon as the `OK` is parsed. ioredis does so a microtask later, and fails if a `MONITOR` line
 * arrives in the same chunk.
 */
export function monitorAtOnce(client: Client, command: Command): void {
  if (!optionsOf(client).monitor) return;
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    client.status = 'monitoring';
    resolve(reply);
  };
}
