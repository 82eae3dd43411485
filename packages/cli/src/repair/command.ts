import { setTimeout as sleep } from 'node:timers/promises';
import { addressKey, formatAddress, type Servers } from '@switchmaster/core';
import type { Command } from 'commander';
import { confirm, requireConsent } from '../confirm.ts';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { type Deployment, openDeployment } from '../deployment.ts';
import {
  isQueryable,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
} from '../doctor/snapshot.ts';
import { collectSnapshot } from '../doctor/collect.ts';
import { describeMasterFailure } from '../doctor/connection-failure.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import { createOutput, type Output } from '../output.ts';
import { bulletList } from '../wrap.ts';
import { findLockHolder } from '../switchover/lock.ts';
import { applyFix, describeFix } from './apply.ts';
import { repairBlocker, type Fix, planFixes } from './fixes.ts';

interface Options {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** For a failover that is under way, and for the sentinels to agree after it. */
const settleTimeoutMs = 60_000;

const epilogue = `
Examples:
  switchmaster repair --sentinel s1:26379 --name mymaster
  switchmaster repair --dry-run

A switchover that was not killed cleans up by itself. This command also ends pauses of writes that other programs began,
since servers do not say who asked for a pause.
The exit code is 1 if something could not be put right.`;

export function registerRepair(program: Command, context: Context): void {
  const command = program
    .command('repair')
    .description('clean up after a switchover that was killed')
    .option('--dry-run', 'say what would be done, and do nothing')
    .option('-y, --yes', 'do not ask')
    .option('--json', 'one object on stdout')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    if (options.dryRun !== true) requireConsent(context, options);
    context.exitCode = await repair(await readConnectionOptions(command, context), options, context);
  });
}

async function repair(connection: ConnectionOptions, options: Options, context: Context): Promise<ExitCode> {
  const output = createOutput(context, options);
  const found = await awaitStableSnapshot(connection, context, output);
  if (typeof found === 'string') {
    output.json({ verdict: 'unfinished', reasons: [found], steps: [] });
    output.text(output.colors.red(`Nothing was done: ${found.replace(/\.$/, '')}.`));
    return exitCodes.failed;
  }
  const fixes = planFixes(found);
  const intended = [...fixes.map(describeFix), 'ends every pause of writes'];
  output.text(`Repair of ${found.name}:\n\n${bulletList(intended, output.width).join('\n')}\n`);
  if (options.dryRun === true) {
    output.json({ verdict: 'dry-run', remedies: fixes.map(fixJson) });
    output.text('Nothing was done (--dry-run).');
    return exitCodes.ok;
  }
  if (!(await confirm(context, output, options))) return exitCodes.interrupted;
  using deployment = await openDeployment(connection, context.signal);
  const failures = await applyFixes(deployment, fixes, found);
  const verdict = failures.length === 0 ? 'repaired' : 'unfinished';
  output.json({ verdict, remedies: fixes.map(fixJson), reasons: failures });
  output.text(
    failures.length === 0
      ? output.colors.green('Repaired: one master, and all settings are what they were.')
      : `${output.colors.red('Unfinished:')}\n${bulletList(failures, output.width).join('\n')}`,
  );
  return failures.length === 0 ? exitCodes.ok : exitCodes.failed;
}

/** Waits for a failover that the dead process began. Returns the obstacle that is left at the deadline. */
async function awaitStableSnapshot(
  connection: ConnectionOptions,
  { signal }: Context,
  output: Output,
): Promise<Snapshot | string> {
  let reported: string | undefined;
  for (const deadline = performance.now() + settleTimeoutMs; ;) {
    using deployment = await openDeployment(connection, signal);
    const snapshot = await collectSnapshot(deployment, signal);
    signal.throwIfAborted();
    const master = masterOf(snapshot);
    const blocker =
      repairBlocker(snapshot) ?? (master && (await runningSwitchover(deployment.servers, master)));
    if (blocker === undefined) return snapshot;
    // Waiting does not cure a refusal.
    if (master && !isQueryable(master) && !isUnresponsive(master))
      return describeMasterFailure(master) ?? blocker;
    if (performance.now() > deadline) return blocker;
    if (blocker !== reported) output.note(`Waiting: ${blocker}.`);
    reported = blocker;
    await sleep(200, undefined, { signal });
  }
}

/** A switchover that runs needs its pause and its settings. */
async function runningSwitchover(servers: Servers, { address }: NodeSnapshot): Promise<string | undefined> {
  using node = new ReconnectingConnection(servers, 'node', address);
  const holder = await findLockHolder(node).catch(() => undefined);
  return holder && `a switchover runs, from ${holder}`;
}

/** Demotes the second master first, while its writes are paused. Returns the failures. */
async function applyFixes(
  { servers, name }: Deployment,
  fixes: readonly Fix[],
  { nodes }: Snapshot,
): Promise<string[]> {
  const failures: string[] = [];
  // A stale master stays paused, since its writes would be lost.
  const stillPaused = new Set<string>();
  for (const fix of fixes) {
    await applyFix(servers, name, fix).catch((error: unknown) => {
      failures.push(`${describeFix(fix)}: ${(error as Error).message}`);
      if (fix.kind === 'demote') stillPaused.add(addressKey(fix.at));
    });
  }
  for (const { address } of nodes.filter(
    (node) => isQueryable(node) && !stillPaused.has(addressKey(node.address)),
  )) {
    using node = new ReconnectingConnection(servers, 'node', address);
    await node.request('CLIENT', 'UNPAUSE').catch((error: unknown) => {
      failures.push(`CLIENT UNPAUSE at ${node.label}: ${(error as Error).message}`);
    });
  }
  return failures;
}

function fixJson(fix: Fix): object {
  const { at, ...rest } = fix;
  return {
    ...rest,
    at: formatAddress(at),
    ...('master' in fix && { master: formatAddress(fix.master) }),
  };
}
