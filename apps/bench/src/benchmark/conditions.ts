import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterNode } from '@switchmaster/testing';
import type { Link } from './link.ts';

/** What a condition can act on. */
export interface Environment {
  readonly master: ClusterNode;
  /** The link through which the clients reach the master. */
  readonly link: Link;
  readonly clientPids: readonly number[];
}

/** An adverse condition that causes no failover. */
export interface Condition {
  readonly id: string;
  readonly title: string;
  /** Called in a loop while the clients write. `turn` starts at 0. */
  readonly apply: (environment: Environment, turn: number) => Promise<unknown>;
}

/** The rate at which each client starts writes, without waiting for replies. */
export const writesPerSecond = 2000;

const roundTripsMs = [0, 25, 100, 25];

export const conditions: readonly Condition[] = [
  {
    id: 'steps',
    title: 'round trip steps between 0, 25 and 100 ms',
    apply: ({ link }, turn) => delay(link, roundTripsMs[turn % roundTripsMs.length] ?? 0, 1750),
  },
  {
    id: 'jitter',
    title: 'round trip jitters between 0 and 40 ms',
    // 17 and 41 are coprime, so this visits every value in a scattered order.
    apply: ({ link }, turn) => delay(link, (turn * 17) % 41, 20),
  },
  {
    id: 'slow-link',
    title: 'link of 140 kB/s, 90% of it in use',
    apply: ({ link }) => {
      link.bytesPerSecond = 140_000;
      link.delayMs = 5;
      return sleep(100);
    },
  },
  {
    id: 'slow-commands',
    title: "another client's slow scripts",
    apply: async ({ master }) => {
      await master.command('EVAL', 'for i = 1, 10000000 do end', 0);
      await sleep(200);
    },
  },
  {
    id: 'starved-client',
    title: 'client stopped for 80 of every 100 ms',
    apply: ({ clientPids }) => starve(clientPids),
  },
  {
    id: 'starved-server',
    title: 'master stopped for 80 of every 100 ms',
    apply: ({ master }) => starve(master.pid === undefined ? [] : [master.pid]),
  },
];

function delay(link: Link, roundTripMs: number, durationMs: number): Promise<void> {
  link.delayMs = roundTripMs / 2;
  return sleep(durationMs);
}

/** Stops processes the way a container's CPU limit does. */
async function starve(pids: readonly number[]): Promise<void> {
  for (const pid of pids) process.kill(pid, 'SIGSTOP');
  await sleep(80);
  for (const pid of pids) process.kill(pid, 'SIGCONT');
  await sleep(20);
}
