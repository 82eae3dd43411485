import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, InvalidArgumentError } from 'commander';
import {
  addConnectionOptions,
  readAllConnectionOptions,
  type ConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { createOutput, type Output } from '../output.ts';
import { withTimeout } from '../with-timeout.ts';
import { createDisplay, showOnce } from './display.ts';
import { Feed, isFatal } from './feed.ts';
import type { WatchEvent } from './event.ts';
import { checkHealth, pollHealth } from './health.ts';
import { observe, type WatchState } from './state.ts';

interface Options {
  readonly once?: boolean;
  readonly for?: number;
  readonly json?: boolean;
}

/** How long `--once` waits for every sentinel. */
const completeMs = 1000;

const epilogue = `
Examples:
  switchmaster watch --sentinel s1:26379 --name mymaster
  switchmaster watch -h s1                 # every master that this sentinel knows
  switchmaster watch --once
  switchmaster watch --for 60 --json | grep '"type":"failover"'

For each failover it shows when the master was down, a leader elected and a replica selected, when switchmaster would hold
and move clients, when the replica was promoted and announced, and when the old master was demoted.`;

export function registerWatch(program: Command, context: Context): void {
  const command = program
    .command('watch')
    .description('show the topology, events and failovers as they happen')
    .option('--once', 'show the topology and end')
    .option('--for <seconds>', 'end after this time (default: at Ctrl-C)', toSeconds)
    .option('--json', 'one object a line on stdout')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    const connections = await readAllConnectionOptions(command, context);
    const output = createOutput(context, options);
    context.exitCode =
      options.once === true
        ? await once(connections, context, output)
        : await follow(connections, options, context, output);
  });
}

/** The picture of this moment, with or without a master. */
async function once(
  connections: readonly ConnectionOptions[],
  { signal }: Context,
  output: Output,
): Promise<ExitCode> {
  let isOut = false;
  for (const connection of connections) {
    await using feed = new Feed(connection, () => {});
    // Without Sentinel there is nobody to ask.
    const asked = checkHealth(connection, signal).catch(() => undefined);
    const failure = await feed
      .ready(withTimeout(connection.commandTimeoutMs, signal))
      .then(() => undefined)
      .catch((error: unknown) => error as Error);
    signal.throwIfAborted();
    const health = await asked;
    if (failure && (!health || isFatal(failure))) throw failure;
    await feed.complete(completeMs);
    isOut ||= health?.headline.outage !== undefined;
    showOnce(feed.topology, health, output);
  }
  return isOut ? exitCodes.failed : exitCodes.ok;
}

async function follow(
  connections: readonly ConnectionOptions[],
  options: Options,
  context: Context,
  output: Output,
): Promise<ExitCode> {
  const display = createDisplay(context, output, connections.length > 1);
  const over = new AbortController();
  const ended = AbortSignal.any([context.signal, context.stdoutClosed, over.signal]);
  // Each question listens to this signal.
  setMaxListeners(0, ended);
  const states = new Map<string, WatchState>();
  const feeds: Feed[] = [];
  try {
    const fatalErrors = connections.map((connection) => {
      const { name } = connection;
      const emit = (event: WatchEvent): void => {
        const before = states.get(name) ?? { topology: feed.topology, failover: undefined, recent: [] };
        const state = observe(before, event);
        states.set(name, state);
        display.show([...states.values()], state, event);
      };
      const feed: Feed = new Feed(connection, emit);
      feeds.push(feed);
      void pollHealth(connection, () => isStable(feed.topology), emit, ended);
      return untilFatal(feed, ended);
    });
    const waiting = sleep(durationMs(options), undefined, { signal: ended }).catch(() => {});
    await Promise.race([...fatalErrors, waiting]);
  } finally {
    over.abort();
    await Promise.all(feeds.map((feed) => feed[Symbol.asyncDispose]()));
    display.close();
  }
  return context.signal.aborted ? exitCodes.interrupted : exitCodes.ok;
}

function isStable({ master, verified, phase }: Feed['topology']): boolean {
  return master !== undefined && verified && phase === 'following';
}

/** Rejects where the name or the credentials are wrong. A deployment that is down may be back any time. */
async function untilFatal(feed: Feed, signal: AbortSignal): Promise<never> {
  await feed.ready(signal).catch((error: unknown) => {
    if (isFatal(error)) throw error;
  });
  return await new Promise<never>(() => {});
}

/** No timer takes more than this, about 24 days. */
const maxTimerMs = 2 ** 31 - 1;

function durationMs({ for: seconds }: Options): number {
  return seconds === undefined ? maxTimerMs : seconds * 1000;
}

function toSeconds(text: string): number {
  const seconds = Number(text);
  if (text.trim() !== '' && seconds > 0 && seconds * 1000 <= maxTimerMs) return seconds;
  throw new InvalidArgumentError('Expected a number of seconds.');
}
