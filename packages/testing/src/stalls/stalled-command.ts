import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { isMainThread } from 'node:worker_threads';
import type { Member } from '../cluster/member.ts';
import { encodeCommand } from '../wire/resp.ts';
import { blockEventLoop, type Stall } from './stall.ts';

// The script of a helper process, which sends the requests and stalls its parent at the scheduled times. It
// prints `busy` when the parent must start its busy loop, and prints the last reply when that reply arrives.
const helper = `
const { pid, stall, server, requests } = JSON.parse(process.env.STALL_JOB);
const socket = server.ca
  ? require('node:tls').connect({ ...server, rejectUnauthorized: false })
  : require('node:net').connect(server);
socket.setTimeout(20000, () => socket.destroy(new Error('timed out')));
socket.on('error', (error) => console.log('-' + error.message));
let received = '';
socket.on('data', (chunk) => {
  const replies = (received += chunk).split('\\r\\n');
  if (replies.length <= requests.length) return;
  console.log(replies[requests.length - 1]);
  socket.destroy();
});
const signal = (name) => { try { process.kill(pid, name); } catch {} };
socket.once(server.ca ? 'secureConnect' : 'connect', () => {
  setTimeout(() => socket.write(requests.join('')), Math.max(0, -stall.startMs));
  setTimeout(() => {
    if (stall.kind === 'busy') return console.log('busy');
    signal('SIGSTOP');
    setTimeout(() => signal('SIGCONT'), stall.durationMs);
  }, Math.max(0, stall.startMs));
});`;

/**
 * Sends a command that has a one-line reply, and stalls this process around that moment. A helper process does both,
 * because a stalled process cannot send anything. Resolves when the stall is over.
 *
 * @throws if the reply is an error
 */
export async function sendWithStall(member: Member, args: readonly string[], stall: Stall): Promise<void> {
  const { username, password, ...server } = member.connectOptions;
  const auth = password === undefined ? [] : [['AUTH', ...(username ? [username] : []), password]];
  const job = {
    pid: process.pid,
    stall: canBeStopped() ? stall : { ...stall, kind: 'busy' },
    server,
    requests: [...auth, args].map(encodeCommand),
  };
  // Detached, so that Ctrl-C cannot kill the helper before it has resumed this process.
  const child = spawn(process.execPath, ['--eval', helper], {
    env: { STALL_JOB: JSON.stringify(job) },
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  });
  let reply = '-no reply';
  createInterface(child.stdout).on('line', (line) => {
    if (line === 'busy') blockEventLoop(stall.durationMs);
    else reply = line;
  });
  await once(child, 'close');
  if (reply.startsWith('-'))
    throw new Error(`${args.join(' ')} failed on ${member.address}: ${reply.slice(1)}`);
}

/**
 * `SIGSTOP` would also stop the tests in other worker threads. And if this process leads a process group, an interactive
 * shell would move it to the background.
 */
function canBeStopped(): boolean {
  if (!isMainThread) return false;
  try {
    return !process.kill(-process.pid, 0);
  } catch {
    return true;
  }
}
