import { rmSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import * as glide from '@valkey/valkey-glide';

let isRegistered = false;

/** Up to version 2.5, GLIDE reaches its native core through a socket file in the temporary folder, and never deletes it. */
export function removeSocketFileAtExit(): void {
  if (isRegistered || !isMainThread) return;
  isRegistered = true;
  const { StartSocketConnection } = glide as { StartSocketConnection?: () => Promise<string> };
  void StartSocketConnection?.().then((path) => process.once('exit', () => rmSync(path, { force: true })));
}
