import { isWrite, RecentWrites, ReadRouter } from '@switchmaster/core/adapter';
import { leadsElsewhere, type Client } from './client.ts';
import type { Command } from './command.ts';

/**
 * Sends the reads of a client through another client, which `open` makes and which ends with the first. Duplicates do
 * the same.
 */
export function readElsewhere<Instance extends Client>(
  client: Instance,
  open: () => Client,
  afterWriteMs: number,
): Instance {
  const sendCommand = client.sendCommand.bind(client);
  const duplicate = client.duplicate.bind(client);
  const writes = new RecentWrites(afterWriteMs);
  const route = new ReadRouter(writes);
  const reader = open();
  client.on('end', () => reader.disconnect());
  reader.on('error', (error) => client.silentEmit('error', error));
  // The reader ends with the client, which may be connected again.
  const current = (): Client => {
    if (reader.status === 'wait' || reader.status === 'end') reader.connect().catch(() => {});
    return reader;
  };
  // Without an offline queue, a reader that is not connected would refuse what the master can answer.
  const takes = (one: Client): boolean =>
    one.status === 'ready' || Reflect.get(client.options, 'enableOfflineQueue') !== false;
  return Object.assign(client, {
    sendCommand(command: Command, stream?: unknown): unknown {
      const name = command.name.toLowerCase();
      // A command with a stream is part of a pipeline, which goes to one server.
      const isOpen = client.status !== 'end';
      const isRead = route.leadsToReplica(name) && stream === undefined;
      if (isRead && isOpen && takes(current())) return reader.sendCommand(command);
      if (name === 'select' && isOpen)
        current()
          .select(Number(command.args[0]))
          .catch(() => {});
      if (isWrite(name)) {
        const written = writes.write();
        command.promise.then(written, written);
      }
      return sendCommand(command, stream);
    },
    duplicate(override?: object): Client {
      const made = duplicate(override);
      return leadsElsewhere(override) ? made : readElsewhere(made, open, afterWriteMs);
    },
  });
}
