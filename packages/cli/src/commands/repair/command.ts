import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress, isSwitchmasterError } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import type { Command } from 'commander';
import { confirm, requireConsent } from '../../terminal/confirm.ts';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readConnectionOptions,
} from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { formatStep, groupSteps } from '../../diagnosis/advice.ts';
import { skipClientList } from '../../snapshot/client-list.ts';
import { describeMasterFailure } from '../../snapshot/connection-failure.ts';
import { withoutPeriod } from '../../terminal/format.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { pingPeriod } from '../../diagnosis/rules/ping-period.ts';
import {
  isQueryable,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { exitCodes, type ExitCode } from '../../terminal/exit-code.ts';
import { createOutput, type Output } from '../../terminal/output.ts';
import { formatPause, pauseOf } from '../../temporary-settings/pause/state.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { KnownBalancers } from '../../servers/sentinels/balancers.ts';
import { findLockHolder } from '../../servers/switchover-lock.ts';
import { bulletList, wrap } from '../../terminal/wrap.ts';
import { applyFix, describeFix, describeStep } from './apply.ts';
import {
  endOutage,
  type Recovery,
  recoveryFor,
  type RepairSnapshot,
  restartFinding,
  stuckFinding,
  takeSnapshot,
} from './end-outage.ts';
import { type Fix, planFixes, repairBlocker } from '../../temporary-settings/fixes.ts';
import { uncheckedFailures, uncheckedSettings } from './unchecked.ts';
import { verifyWrites } from './verify-writes.ts';

interface Options {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

interface Run {
  readonly connection: ConnectionOptions;
  readonly balancers: KnownBalancers;
  readonly options: Options;
  readonly context: Context;
  readonly output: Output;
}

type State =
  | { readonly kind: 'stable'; readonly snapshot: RepairSnapshot }
  | { readonly kind: 'outage'; readonly recovery: Recovery }
  | { readonly kind: 'blocked'; readonly reason: string };

/** How long to wait for a failover in progress, and for the sentinels to agree afterwards. */
const settleTimeoutMs = 60_000;

const epilogue = `
Examples:
  switchmaster repair --sentinel s1:26379 --name mymaster
  switchmaster repair --dry-run

If there is no working master, repair promotes the node with the newest data, as
the doctor advises. If the promotion is safe only under a condition that repair
cannot check, repair asks you to confirm that condition; with --yes it fails
instead.

Repair then demotes any second master, which deletes the writes that only that
node has. It restores temporary settings, ends "switchmaster pause", and ends
any CLIENT PAUSE, even one that another program started.

The exit code is 1 if something could not be repaired, or if the master's state
does not show that it accepts writes afterwards.`;

export function registerRepair(program: Command, context: Context): void {
  const command = program
    .command('repair')
    .description('end an outage, or clean up after a killed command')
    .option('--dry-run', 'print the plan, and change nothing')
    .option('-y, --yes', 'do not ask for confirmation')
    .option('--json', 'print the result as one line of JSON')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    if (options.dryRun !== true) requireConsent(context, options);
    const connection = await readConnectionOptions(command, context);
    context.exitCode = await repair({
      connection,
      balancers: new KnownBalancers(),
      options,
      context,
      output: createOutput(context, options),
    });
  });
}

async function repair(run: Run): Promise<ExitCode> {
  const state = await awaitState(run, true);
  if (state.kind === 'outage') return await repairOutage(run, state.recovery);
  if (state.kind === 'blocked') return refuse(state.reason, run.output);
  const { snapshot } = state;
  const fixes = planFixes(snapshot);
  const fixesJson = fixes.map(fixJson);
  printPlan(`Repair of ${snapshot.name}:`, [...fixes.map(describeStep), 'end any CLIENT PAUSE'], run.output);
  if (run.options.dryRun === true) return reportDryRun(fixesJson, run.output);
  if (!(await confirm(run.context, run.output, run.options))) return exitCodes.interrupted;
  return report(fixesJson, await fixAndVerify(run, fixes, snapshot), snapshot, run.output);
}

async function repairOutage(run: Run, recovery: Recovery): Promise<ExitCode> {
  const { connection, options, context, output } = run;
  const { snapshot, newMaster, commands, question } = recovery;
  const promotion = { kind: 'promote', at: formatAddress(newMaster) };
  const steps = [
    ...groupSteps(commands).map(formatStep),
    'demote any second master, which deletes every write that only it has',
    'restore temporary settings, and end any pause',
  ];
  const { what = '', explanation = '' } = headlineOf(snapshot).outage ?? {};
  printPlan(`Repair of ${snapshot.name}: ${what} ${explanation}`, steps, output);
  if (options.dryRun === true) return reportDryRun([promotion], output);
  if (question !== undefined && options.yes === true)
    return refuse(
      `--yes cannot answer the following question. Run repair in a terminal without --yes: ${question}`,
      output,
    );
  if (question !== undefined) output.note(`Continue only if the answer is yes: ${question}`);
  if (!(await confirm(context, output, options))) return exitCodes.interrupted;

  context.mustFinish = true;
  const failures = await endOutage(connection, recovery, context.signal, run.balancers);
  context.mustFinish = false;
  if (failures.length > 0) return report([promotion], failures, snapshot, output);
  const state = await awaitState(run, false);
  if (state.kind !== 'stable')
    return report([promotion], state.kind === 'blocked' ? [state.reason] : [], snapshot, output);
  const fixes = planFixes(state.snapshot);
  return report(
    [promotion, ...fixes.map(fixJson)],
    await fixAndVerify(run, fixes, state.snapshot),
    state.snapshot,
    output,
  );
}

/**
 * Polls until the deployment is stable and can be repaired. If `mayPromote` is set, also returns as soon as there is an
 * outage that a promotion can end.
 */
async function awaitState(
  { connection, balancers, context, output }: Run,
  mayPromote: boolean,
): Promise<State> {
  const { signal } = context;
  let lastPrintedReason: string | undefined;
  for (const deadline = performance.now() + settleTimeoutMs; ;) {
    const snapshot = await takeSnapshot(connection, signal, balancers);
    const pause = lastPrintedReason === undefined && mayPromote ? pauseOf(snapshot) : undefined;
    if (pause) output.note(formatPause(pause));
    const recovery = mayPromote ? recoveryFor(snapshot) : undefined;
    if (recovery) return { kind: 'outage', recovery };
    // Waiting would not end a stuck failover, and would give the replicas of a restarted master time to discard their data.
    const finding = stuckFinding(snapshot) ?? restartFinding(snapshot);
    if (finding) return { kind: 'blocked', reason: `${finding.what} ${finding.todo}` };
    const master = masterOf(snapshot);
    const reason = repairBlocker(snapshot) ?? (master && (await runningSwitchover(snapshot.servers, master)));
    if (reason === undefined) return { kind: 'stable', snapshot };
    // The master replied with an error, such as a rejected password. Waiting would not help.
    if (master && !isQueryable(master) && !isUnresponsive(master))
      return { kind: 'blocked', reason: describeMasterFailure(master) ?? reason };
    if (performance.now() > deadline)
      return { kind: 'blocked', reason: `${reason}. Run "switchmaster doctor"` };
    if (reason !== lastPrintedReason) output.note(`Waiting: ${reason}.`);
    lastPrintedReason = reason;
    await sleep(200, undefined, { signal });
  }
}

/**
 * Describes the switchover that is running, if any. Repair must wait for it, because it still needs its write pause and
 * its temporary settings.
 */
async function runningSwitchover(servers: Servers, { address }: NodeSnapshot): Promise<string | undefined> {
  using node = new ReconnectingConnection(servers, 'node', address);
  try {
    const holder = await findLockHolder(node);
    return holder && `a switchover is running from ${holder}`;
  } catch (error) {
    // `CLIENT LIST` is optional, as it is for a switchover.
    if (error instanceof ReplyError) return undefined;
    const reason = `it is unknown whether a switchover is running (${withoutPeriod((error as Error).message)})`;
    // Waiting does not help if the reply is too large.
    if (isSwitchmasterError(error) && error.code === 'PROTOCOL_ERROR')
      throw new Error(`${reason}. Try again when the master has fewer connections`, { cause: error });
    return reason;
  }
}

/** Returns a message for each failure. */
async function fixAndVerify(run: Run, fixes: readonly Fix[], snapshot: RepairSnapshot): Promise<string[]> {
  const failures = await applyFixes(run, fixes, snapshot);
  if (failures.length > 0) return failures;
  const { connection, balancers, context, output } = run;
  // `CLIENT LIST` blocks a busy server, and would only show a pause, which has just been ended.
  const poll = (): Promise<Snapshot> => takeSnapshot(connection, context.signal, balancers, skipClientList);
  const failure = await verifyWrites(poll, output, context.signal);
  return failure === undefined ? [] : [failure];
}

/**
 * Applies the fixes, then runs `CLIENT UNPAUSE` on the nodes. In this order, a second master is demoted before it can
 * accept writes again. Returns a message for each failure.
 */
async function applyFixes(run: Run, fixes: readonly Fix[], snapshot: RepairSnapshot): Promise<string[]> {
  const { name, nodes, servers } = snapshot;
  const failures: string[] = [];
  // A second master that could not be demoted stays paused, because its writes would be lost.
  const stillPaused = new Set<string>();
  for (const fix of fixes) {
    await applyFix(servers, name, fix).catch((error: unknown) => {
      failures.push(`could not ${describeFix(fix)}: ${(error as Error).message}`);
      if (fix.kind === 'demote') stillPaused.add(addressKey(fix.at));
    });
  }
  for (const { address } of nodes.filter(isQueryable)) {
    if (stillPaused.has(addressKey(address))) continue;
    using node = new ReconnectingConnection(servers, 'node', address);
    await node.request('CLIENT', 'UNPAUSE').catch((error: unknown) => {
      failures.push(`CLIENT UNPAUSE failed at ${node.label}: ${(error as Error).message}`);
    });
  }
  for (const { what } of pingPeriod.check(snapshot)) run.output.note(`Warning: ${what}`);
  return [...failures, ...uncheckedFailures(snapshot)];
}

function printPlan(title: string, steps: readonly string[], output: Output): void {
  output.text([...wrap(title, output.width), '', ...bulletList(steps, output.width), ''].join('\n'));
}

function refuse(reason: string, output: Output): ExitCode {
  output.json({ verdict: 'unfinished', reasons: [reason], steps: [] });
  output.text(output.colors.red(`Nothing was changed: ${reason.replace(/(?<![.?])$/, '.')}`));
  return exitCodes.failed;
}

function reportDryRun(fixesJson: readonly object[], output: Output): ExitCode {
  output.json({ verdict: 'dry-run', fixes: fixesJson });
  output.text('Nothing was changed (--dry-run).');
  return exitCodes.ok;
}

function report(
  fixesJson: readonly object[],
  failures: readonly string[],
  snapshot: Snapshot,
  output: Output,
): ExitCode {
  const isRepaired = failures.length === 0;
  const unchecked = uncheckedSettings(snapshot);
  if (isRepaired && unchecked) output.note(`Warning: ${unchecked}`);
  output.json({ verdict: isRepaired ? 'repaired' : 'unfinished', fixes: fixesJson, reasons: failures });
  output.text(
    isRepaired
      ? output.colors.green(
          `Repaired: there is one master${unchecked ? '' : ', and the original settings are restored'}.`,
        )
      : `${output.colors.red('Unfinished:')}\n${bulletList(failures, output.width).join('\n')}`,
  );
  return isRepaired ? exitCodes.ok : exitCodes.failed;
}

/** In the `--json` output, `now` is a setting's current value and `right` is the value to restore. */
function fixJson(fix: Fix): object {
  const { kind } = fix;
  const at = formatAddress(fix.at);
  if (fix.kind === 'demote') return { kind, master: formatAddress(fix.master), at };
  return { kind, now: fix.current, right: fix.original, at };
}
