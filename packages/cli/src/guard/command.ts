import { setTimeout as sleep } from 'node:timers/promises';
import {
  createResolver,
  createServers,
  formatAddress,
  type GuardOptions,
  isSwitchmasterError,
  type Resolver,
} from '@switchmaster/core';
import { openStatus, type Status } from '@switchmaster/proxy';
import { type Command, InvalidArgumentError } from 'commander';
import {
  addConnectionOptions,
  readConnectionOptions,
  type ConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { serversWithSentinels } from '../deployment.ts';
import { UsageError } from '../errors.ts';
import { createOutput, type Output } from '../output.ts';
import { GuardLog } from './log.ts';
import { SettingsPoller } from './poller.ts';

interface Options {
  readonly grace: number;
  readonly silence: number | false;
  readonly dryRun?: boolean;
  readonly status?: string;
  readonly json?: boolean;
}

/** How often the sentinels are asked for their settings. */
const pollIntervalMs = 10_000;

const epilogue = `
Examples:
  $ switchmaster guard --sentinel s1:26379 --name mymaster
  $ switchmaster guard --dry-run --json
  $ switchmaster guard --status 9122

Run one guard beside each sentinel: the guards agree with each other. A guard exits with 0 at Ctrl-C and SIGTERM.
When to use a guard: docs/guard.md.`;

export function registerGuard(program: Command, context: Context): void {
  const command = program
    .command('guard')
    .summary('have a crashed master replaced in half a second, for every client')
    .description(
      'Runs until it is ended. When the process of the master is gone, the sentinels replace it at once, and not after down-after-milliseconds.',
    )
    .option('--grace <ms>', 'how long a crashed master has to come back', toMs, 200)
    .option(
      '--silence <ms>',
      'how long a master may hang; "off" leaves a hanging master to the sentinels',
      toSilence,
      15_000,
    )
    .option('--dry-run', 'only say what would be done')
    .option('--status <address>', 'port, host:port or unix socket for /livez, /readyz and /metrics')
    .option('--json', 'one object a line on stdout')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    const deployment = await readConnectionOptions(command, context);
    serversWithSentinels(deployment);
    await runGuard(deployment, options, createOutput(context, options), context);
  });
}

async function runGuard(
  deployment: ConnectionOptions,
  { grace, silence, dryRun = false, status }: Options,
  output: Output,
  { signal }: Context,
): Promise<void> {
  const guard: GuardOptions = { graceMs: grace, silentMs: silence, dryRun };
  // The metrics take a while to load, and most runs do not need them.
  const metrics = status === undefined ? undefined : await import('./metrics.ts');
  await using resolver = createResolver({ ...deployment, guard, hold: false });
  const poller = new SettingsPoller(
    createServers(deployment),
    resolver,
    new GuardLog(resolver, output),
    dryRun,
  );
  const registry = metrics?.collectMetrics(resolver, () => poller.settings);
  const served = status && registry && (await serve(status, resolver, registry, output));
  try {
    await resolver.master({ signal });
    // The guard goes on if nobody reads its log, or the disk is full.
    while (!signal.aborted) {
      await poller.poll();
      await sleep(pollIntervalMs, undefined, { signal });
    }
  } catch (error) {
    // A signal is the normal end of a guard.
    if (!signal.aborted) throw error;
  } finally {
    if (served) served.close();
  }
}

async function serve(
  status: string,
  resolver: Resolver,
  registry: { metrics(): Promise<string> },
  output: Output,
): Promise<Status> {
  const served = await openStatus(status, {
    obstacle: () => notReadyReason(resolver),
    metrics: () => registry.metrics(),
  }).catch((cause: unknown) => {
    if (!isSwitchmasterError(cause)) throw cause;
    throw new UsageError(cause.message.replace('`status`', '--status'), { cause });
  });
  const where = 'path' in served.place ? served.place.path : formatAddress(served.place);
  output.json({ type: 'listening', status: served.place, at: Date.now() });
  output.text(`${new Date().toISOString()} tells how it is at ${where}`);
  return served;
}

/** The guard is ready while it reaches the sentinels. */
function notReadyReason({ name, topology }: Resolver): string | undefined {
  if (topology.master === undefined) return `no master of '${name}' is known`;
  return topology.minority ? 'a majority of the sentinels is out of sight' : undefined;
}

function toMs(text: string): number {
  const ms = Number(text);
  if (text.trim() !== '' && ms > 0 && ms < 2 ** 31) return ms;
  throw new InvalidArgumentError('Expected a number of milliseconds above 0.');
}

function toSilence(text: string): number | false {
  if (text === 'off') return false;
  try {
    return toMs(text);
  } catch {
    throw new InvalidArgumentError('Expected a number of milliseconds above 0, or "off".');
  }
}
