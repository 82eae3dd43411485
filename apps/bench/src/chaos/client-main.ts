// Entry point of a client process. It runs the calls of `ClientProcess` on a `ClientHost`.

import { ClientHost } from './client-host.ts';
import type { Call, CallResult } from './client-process.ts';

process.on('disconnect', () => process.exit());
// The parent may have exited while this file was loading.
if (!process.connected) process.exit();

const host = new ClientHost();
process.on('message', (call: Call) => void run(call).then((result) => process.send?.(result)));

async function run({ id, method, args }: Call): Promise<CallResult> {
  try {
    return { id, value: await Reflect.apply(host[method], host, args) };
  } catch (error) {
    return { id, error: error instanceof Error ? error.message : String(error) };
  }
}
