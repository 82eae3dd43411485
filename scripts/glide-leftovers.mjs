import { readdirSync, rmSync } from 'node:fs';

const folder = '/tmp';

/** Valkey GLIDE leaves a Unix socket file behind for each process. Removes those of processes that have exited. */
export function removeGlideLeftovers() {
  for (const name of readdirSync(folder)) {
    const [, pid] = /^glide-socket-(\d+)-/.exec(name) ?? [];
    if (pid !== undefined && !isRunning(Number(pid))) rmSync(`${folder}/${name}`, { force: true });
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch ({ code }) {
    return code !== 'ESRCH';
  }
}
