import { rmSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { StartSocketConnection } from '@valkey/valkey-glide';

let isRegistered = false;

/** GLIDE reaches its native core through a socket file in the temporary folder, and never deletes it. */
export function removeSocketFileAtExit(): void {
  if (isRegistered || !isMainThread) return;
  isRegistered = true;
  void StartSocketConnection().then((path) => process.once('exit', () => rmSync(path, { force: true })));
}
