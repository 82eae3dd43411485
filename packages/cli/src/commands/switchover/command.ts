import type { NodeAddress } from '@switchmaster/core';
import { parseAddress } from '@switchmaster/core/internal';
import { type Command, InvalidArgumentError } from 'commander';
import { isIntegerBetween, numberFlag } from '../../options/number-flag.ts';
import { confirm, requireConsent } from '../../terminal/confirm.ts';
import { addConnectionOptions, readConnectionOptions } from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { type Deployment, openDeployment } from '../../servers/deployment.ts';
import { collectSnapshot } from '../../snapshot/collect.ts';
import { exitCodes, type ExitCode } from '../../terminal/exit-code.ts';
import { createOutput, type Output } from '../../terminal/output.ts';
import { bulletList } from '../../terminal/wrap.ts';
import { pauseOf, formatPause } from '../../temporary-settings/pause/state.ts';
import { runSwitchover } from './run.ts';
import { effectiveMaxPause, minPauseMs } from './pause.ts';
import { decide, type Decision, type Plan, stop, type Stop } from './plan.ts';
import { conclusion, exitCodeFor, planJson, planLines, progressLine, reportOf, stepLine } from './report.ts';
import { skippedDemotionHint } from './demotion.ts';
import { isNewMasterDown } from './new-master-down.ts';
import { findRenamed } from './renamed.ts';
import { findMissingPermissions } from './permissions.ts';
import { describeBlocker, findingsFor, uncheckedUsersWarnings } from './safety.ts';
import { secondAddressWarnings } from '../../diagnosis/second-address.ts';
import { defaultLimits, SwitchoverContext } from './context.ts';

interface Options {
  readonly to?: NodeAddress;
  readonly maxPauseMs: number;
  readonly maxLagBytes: number;
  readonly force?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** A longer write pause would be an outage in itself. */
const maxPauseLimitMs = 20_000;

const epilogue = `
Examples:
  switchmaster switchover --sentinel s1:26379 --name mymaster
  switchmaster switchover --to 10.0.0.2:6379 --dry-run
  switchmaster switchover --yes --json > switchover.json

Works with any client that supports Sentinel. A failure before the promotion
rolls the switchover back. Exits with 1 if the switchover was refused, rolled
back or left unfinished, or if writes may be lost, and with 130 if Ctrl-C
rolled it back.`;

export function registerSwitchover(program: Command, context: Context): void {
  const command = program
    .command('switchover')
    .description('promote a replica without losing acknowledged writes')
    .option(
      '-t, --to <host:port>',
      'the replica to promote (default: the one Sentinel would choose)',
      parseReplica,
    )
    .option(
      '--max-pause-ms <ms>',
      'maximum write pause before the promotion, capped at down-after-milliseconds',
      numberFlag(
        `${minPauseMs} to ${maxPauseLimitMs} milliseconds`,
        isIntegerBetween(minPauseMs, maxPauseLimitMs),
      ),
      5000,
    )
    .option(
      '--max-lag-bytes <bytes>',
      'maximum replication lag at the start',
      numberFlag('a number of bytes', isIntegerBetween(0, Infinity)),
      1_048_576,
    )
    .option('--force', 'continue despite problems that the doctor finds')
    .option('--dry-run', 'print the plan and change nothing')
    .option('-y, --yes', 'do not ask for confirmation')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    if (options.dryRun !== true) requireConsent(context, options);
    context.exitCode = await switchOver(command, options, context);
  });
}

async function switchOver(command: Command, options: Options, context: Context): Promise<ExitCode> {
  const output = createOutput(context, options);
  using deployment = await openDeployment(await readConnectionOptions(command, context), context.signal);
  const decision = await preflight(deployment, options, context.signal, output);
  if (decision.kind === 'stop') return refuse(decision, output);
  const { plan } = decision;
  const maxPauseMs = effectiveMaxPause(options.maxPauseMs, plan.downAfterMs);
  output.text(`${planLines(plan, maxPauseMs, output.width).join('\n')}\n`);
  if (options.dryRun === true) return reportDryRun(plan, output);
  if (!(await confirm(context, output, options))) return exitCodes.interrupted;
  return await execute(deployment, plan, maxPauseMs, context, output);
}

/**
 * Checks the deployment and plans the switchover. Problems that would break the switchover stop it. Other problems are
 * printed as warnings before the confirmation.
 */
async function preflight(
  deployment: Deployment,
  options: Options,
  signal: AbortSignal,
  output: Output,
): Promise<Decision> {
  const { to, maxLagBytes, force = false } = options;
  const snapshot = await collectSnapshot(deployment, signal);
  const pause = pauseOf(snapshot);
  if (pause) output.note(formatPause(pause));
  const decision = decide(snapshot, { to, maxLagBytes });
  if (decision.kind === 'stop') return decision;
  const { candidate } = decision.plan;
  const { blockers, others } = findingsFor(snapshot, candidate);
  if (blockers.length > 0 && !force)
    return { ...stop(blockers.map((one) => describeBlocker(one, snapshot))), isForceable: true };
  const findings = [...blockers, ...others].filter(({ rule }) => rule !== 'second-address');
  const warnings = [
    ...findings.map(({ what }) => what),
    ...uncheckedUsersWarnings(snapshot, candidate),
    ...secondAddressWarnings(snapshot),
  ];
  for (const warning of warnings) output.note(`Warning: ${warning}`);

  const { servers } = deployment;
  const [renamed, forbidden] = await Promise.all([
    findRenamed(servers, decision.plan),
    findMissingPermissions(servers, decision.plan),
  ]);
  // Both checks can find a renamed command.
  const reasons = [...new Set([...renamed, ...forbidden])];
  return reasons.length > 0 ? stop(reasons) : decision;
}

function refuse({ reasons, isForceable }: Stop, output: Output): ExitCode {
  output.json({ verdict: 'unsafe', reasons, isForceable: isForceable ?? false });
  const lines = [
    ...bulletList(reasons, output.width),
    ...(isForceable ? ['Pass --force to continue anyway.'] : []),
  ];
  output.text(`${output.colors.red('Not safe to switch over. Nothing was changed:')}\n${lines.join('\n')}`);
  return exitCodes.failed;
}

function reportDryRun(plan: Plan, output: Output): ExitCode {
  output.json({ verdict: 'dry-run', plan: planJson(plan) });
  output.text('Nothing was changed (--dry-run).');
  return exitCodes.ok;
}

async function execute(
  { servers }: Deployment,
  plan: Plan,
  maxPauseMs: number,
  context: Context,
  output: Output,
): Promise<ExitCode> {
  const { signal } = context;
  using switchover = new SwitchoverContext(servers, plan, { ...defaultLimits, maxPauseMs });
  const noteInterrupt = (): void =>
    output.note('Interrupted. Rolling back, or finishing if the failover has already started.');
  signal.addEventListener('abort', noteInterrupt, { once: true });
  // Every step has a timeout, so ignoring further signals cannot hang the process.
  context.mustFinish = true;
  const steps = await runSwitchover(
    switchover,
    signal,
    (action) => output.progress(progressLine(action)),
    (step) => output.text(stepLine(step, output)),
  );
  context.mustFinish = false;
  signal.removeEventListener('abort', noteInterrupt);
  const report = reportOf(plan, switchover.progress, steps);
  output.json(report);
  const finalState = {
    isNewMasterDown: await isNewMasterDown(switchover, report),
    skippedDemotionHint: switchover.progress.isDemotionSkipped ? skippedDemotionHint(switchover) : undefined,
    possibleLoss: switchover.progress.possibleLoss,
  };
  output.text(`\n${conclusion(report, output, finalState)}`);
  return exitCodeFor(report, signal.aborted);
}

function parseReplica(text: string): NodeAddress {
  try {
    return parseAddress(text, 6379);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}
