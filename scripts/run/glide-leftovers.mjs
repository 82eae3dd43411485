import { readdirSync, rmSync } from 'node:fs';

/** Valkey GLIDE leaves a Unix socket file behind for each process. Removes those of processes that have exited. */
export function removeGlideLeftovers(folder = '/tmp') {
  for (const name of readdirSync(folder)) {
    const [, pid] = /^glide-socket-(\d+)-/.exec(name) ?? [];
    if (pid === undefined || isRunning(Number(pid))) continue;
    try {
      rmSync(`${folder}/${name}`);
    } catch {
      // The file belongs to another user, or another run has just removed it.
    }
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch ({ code }) {
    return code !== 'ESRCH';
  }
}
