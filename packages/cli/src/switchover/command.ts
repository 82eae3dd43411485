import { type NodeAddress, parseAddress } from '@switchmaster/core';
import { type Command, InvalidArgumentError } from 'commander';
import { confirm, requireConsent } from '../confirm.ts';
import { addConnectionOptions, readConnectionOptions } from '../connection-options.ts';
import type { Context } from '../context.ts';
import { type Deployment, openDeployment } from '../deployment.ts';
import { collectSnapshot } from '../doctor/collect.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { createOutput, type Output } from '../output.ts';
import { bulletList } from '../wrap.ts';
import { pauseOf, formatPause } from '../pause/state.ts';
import { runSwitchover } from './run.ts';
import { effectiveMaxPause, minPauseMs } from './pause.ts';
import { decide, type Decision, type Plan, stop, type Stop } from './plan.ts';
import { conclusion, planLines, progressLine, reportOf, stepLine } from './report.ts';
import { findRenamed } from './renamed.ts';
import { findMissingPermissions } from './permissions.ts';
import { problemsOf } from './safety.ts';
import { defaultLimits, SwitchoverContext } from './context.ts';

interface Options {
  readonly to?: NodeAddress;
  readonly maxPauseMs: number;
  readonly maxLagBytes: number;
  readonly coordinated?: boolean;
  readonly force?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** A master that takes no writes for longer is an outage of its own. */
const maxPauseLimitMs = 20_000;

const epilogue = `
Examples:
  switchmaster switchover --sentinel s1:26379 --name mymaster
  switchmaster switchover --to 10.0.0.2:6379 --dry-run
  switchmaster switchover --yes --json > switchover.json

Clients need nothing but Sentinel support of any kind. A failure before the promotion undoes the switchover.
The exit code is 1 if the switchover was not safe, was undone or was not finished, and 130 if Ctrl-C undid it.`;

export function registerSwitchover(program: Command, context: Context): void {
  const command = program
    .command('switchover')
    .description('a planned failover that loses no write, whatever clients are connected')
    .option(
      '-t, --to <host:port>',
      'the replica to promote (default: the one that the sentinels prefer)',
      toReplica,
    )
    .option(
      '--max-pause-ms <ms>',
      'the longest time that writes wait for the promotion; at most down-after-milliseconds',
      toPause,
      5000,
    )
    .option('--max-lag-bytes <bytes>', 'how many bytes the replica may lag at the start', toBytes, 1_048_576)
    .option('--coordinated', "use Valkey 9's own hand-over, which disturbs clients more")
    .option('--force', 'ignore other problems that the doctor finds')
    .option('--dry-run', 'say what would be done, and do nothing')
    .option('-y, --yes', 'do not ask')
    .option('--json', 'one object on stdout')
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

/** Objections stop the switchover. Other problems are printed before the confirmation. */
async function preflight(
  deployment: Deployment,
  options: Options,
  signal: AbortSignal,
  output: Output,
): Promise<Decision> {
  const { to, maxLagBytes, coordinated = false, force = false } = options;
  const found = await collectSnapshot(deployment, signal);
  const decision = decide(found, { to, maxLagBytes, coordinated });
  if (decision.kind === 'stop') return decision;
  const { blockers: obstacles, others } = problemsOf(found);
  if (obstacles.length > 0 && !force)
    return { ...stop(obstacles.map(({ what, todo }) => `${what} ${todo}`)), isForceable: true };
  for (const { what } of [...obstacles, ...others]) output.note(`The doctor finds: ${what}`);
  const pause = pauseOf(found);
  if (pause) output.note(formatPause(pause));
  const { servers } = deployment;
  const [renamed, forbidden] = await Promise.all([
    findRenamed(servers, decision.plan),
    findMissingPermissions(servers, decision.plan),
  ]);
  const reasons = [...renamed, ...forbidden.map((what) => `the ACL forbids ${what}`)];
  return reasons.length > 0 ? stop(reasons) : decision;
}

function refuse({ reasons, isForceable }: Stop, output: Output): ExitCode {
  output.json({ verdict: 'unsafe', reasons, isForceable: isForceable ?? false });
  const lines = [
    ...bulletList(reasons, output.width),
    ...(isForceable ? ['--force goes on all the same.'] : []),
  ];
  output.text(`${output.colors.red('Not safe, so nothing was done:')}\n${lines.join('\n')}`);
  return exitCodes.failed;
}

function reportDryRun(plan: Plan, output: Output): ExitCode {
  output.json({ verdict: 'dry-run', plan });
  output.text('Nothing was done (--dry-run).');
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
  const tell = (): void =>
    output.note('Interrupted: it goes back, or on to the end where the failover has begun.');
  signal.addEventListener('abort', tell, { once: true });
  // Bounded, since each step has a deadline.
  context.mustFinish = true;
  const steps = await runSwitchover(
    switchover,
    signal,
    (action) => output.progress(progressLine(action)),
    (step) => output.text(stepLine(step, output)),
  );
  context.mustFinish = false;
  signal.removeEventListener('abort', tell);
  const report = reportOf(plan, switchover.progress, steps);
  output.json(report);
  output.text(`\n${conclusion(report, output)}`);
  if (report.verdict === 'switched') return exitCodes.ok;
  return report.verdict === 'rolled-back' && signal.aborted ? exitCodes.interrupted : exitCodes.failed;
}

function toReplica(text: string): NodeAddress {
  try {
    return parseAddress(text, 6379);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

function toPause(text: string): number {
  const ms = Number(text);
  if (Number.isInteger(ms) && ms >= minPauseMs && ms <= maxPauseLimitMs) return ms;
  throw new InvalidArgumentError(`Expected ${minPauseMs} to ${maxPauseLimitMs} milliseconds.`);
}

function toBytes(text: string): number {
  const bytes = Number(text);
  if (text.trim() !== '' && Number.isInteger(bytes) && bytes >= 0) return bytes;
  throw new InvalidArgumentError('Expected a number of bytes.');
}
