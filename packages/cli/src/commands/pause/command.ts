import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServers, type Servers } from '@switchmaster/core/internal/cli';
import { type Command, InvalidArgumentError } from 'commander';
import { confirm, requireConsent } from '../../terminal/confirm.ts';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readConnectionOptions,
} from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { type Deployment, openDeployment } from '../../servers/deployment.ts';
import { KnownBalancers } from '../../servers/sentinels/balancers.ts';
import { collectSnapshot } from '../../snapshot/collect.ts';
import { exitCodes, type ExitCode } from '../../terminal/exit-code.ts';
import { createOutput, type Output } from '../../terminal/output.ts';
import { bulletList } from '../../terminal/wrap.ts';
import { applyChanges } from '../../temporary-settings/pause/apply.ts';
import { uncheckedSentinels } from '../../temporary-settings/pause/coverage.ts';
import { planPause } from '../../temporary-settings/pause/plan.ts';
import { changeJson, describeFailover, isMasterUp, resume } from './resume.ts';
import { pauseOf } from '../../temporary-settings/pause/state.ts';
import { pausePollMs, PauseTimer } from '../../temporary-settings/pause/timer.ts';

interface PauseOptions {
  readonly for: number;
  readonly wait?: boolean;
  readonly json?: boolean;
}

interface ResumeOptions {
  readonly yes?: boolean;
  readonly json?: boolean;
}

const pauseEpilogue = `
Examples:
  switchmaster pause --sentinel s1:26379 --name mymaster
  switchmaster pause --for 2h && reboot-the-master && switchmaster resume

A pause does not end by itself. End it with "switchmaster resume", or let
--wait or a running "switchmaster guard" end it when the time is up. During a
pause, the sentinels fail over only if the master is down for the whole length
of the pause. Manual failovers still work.`;

export function registerPause(program: Command, context: Context): void {
  const command = program
    .command('pause')
    .description('suspend automatic failover for maintenance')
    .option('--for <duration>', 'minutes, or a duration such as 45m or 2h; 10m to 24h', parseMinutes, 30)
    .option('--wait', 'keep running, and resume when the time is up or on Ctrl-C')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', pauseEpilogue);
  addConnectionOptions(command).action(async (options: PauseOptions) => {
    const output = createOutput(context, options);
    const connection = await readConnectionOptions(command, context);
    // A dropped SSH session must not end the pause in the middle of the maintenance.
    context.ignoresHangup = options.wait === true;
    const balancers = new KnownBalancers();
    const deployment = await openDeployment(connection, context.signal, { balancers });
    try {
      context.exitCode = await pause(deployment, options, context.signal, output);
    } finally {
      deployment[Symbol.dispose]();
    }
    if (options.wait !== true || context.exitCode !== exitCodes.ok) return;
    await awaitExpiry(createServers(connection), deployment, context.signal);
    context.mustFinish = true;
    context.exitCode = await resumeAfterWait(connection, balancers, context.signal.aborted, output);
  });
}

export function registerResume(program: Command, context: Context): void {
  const command = program
    .command('resume')
    .description('end a pause and turn automatic failover back on')
    .option('-y, --yes', 'do not ask for confirmation if the master is down')
    .option('--json', 'print the result as JSON');
  addConnectionOptions(command).action(async (options: ResumeOptions) => {
    const output = createOutput(context, options);
    using deployment = await openDeployment(await readConnectionOptions(command, context), context.signal);
    const snapshot = await collectSnapshot(deployment, context.signal);
    if (pauseOf(snapshot) && !isMasterUp(snapshot)) {
      output.note(describeFailover(snapshot));
      requireConsent(context, options);
      if (!(await confirm(context, output, options))) {
        context.exitCode = exitCodes.interrupted;
        return;
      }
    }
    context.exitCode = await resume(deployment, snapshot, output);
  });
}

async function pause(
  deployment: Deployment,
  options: PauseOptions,
  signal: AbortSignal,
  output: Output,
): Promise<ExitCode> {
  const { name, servers } = deployment;
  const snapshot = await collectSnapshot(deployment, signal);
  const plan = planPause(snapshot, options.for);
  if (plan.kind === 'stop') return refuse(plan.reasons, output);
  const failures = await applyChanges(servers, name, plan.changes);
  if (failures.length > 0) {
    return refuse([...new Set([...failures, ...(await applyChanges(servers, name, plan.rollback))])], output);
  }
  const warnings = [
    ...uncheckedSentinels(snapshot).labels.map((label) => `Unreachable and not paused: ${label}.`),
    ...plan.warnings,
  ];
  for (const warning of warnings) output.note(`Warning: ${warning}`);
  const lengthMs = options.for * 60_000;
  const until = new Date(Date.now() + lengthMs);
  output.json({ verdict: 'paused', name, lengthMs, until, changes: plan.changes.map(changeJson), warnings });
  const ending =
    options.wait === true
      ? 'This command ends the pause then, or on Ctrl-C.'
      : 'A running "switchmaster guard" ends the pause then. Without one, it lasts until you run "switchmaster resume".';
  output.text(`Paused until ${until.toISOString()}: no automatic failover of ${name}. ${ending}`);
  return exitCodes.ok;
}

/** Returns when the pause has expired or was ended elsewhere, or when `signal` fires. */
async function awaitExpiry(servers: Servers, { sentinels }: Deployment, signal: AbortSignal): Promise<void> {
  using timer = new PauseTimer(servers);
  // A load balancer still works after every sentinel has restarted with a new IP address.
  const addresses = [...sentinels.map(({ address }) => address), ...servers.sentinels];
  while (!signal.aborted) {
    const { sentinels: replied, remainingMs } = await timer.poll(addresses);
    if (replied.length > 0 && remainingMs === 0) return;
    await sleep(Math.min(pausePollMs, remainingMs || pausePollMs), undefined, { signal }).catch(() => {});
  }
}

async function resumeAfterWait(
  connection: ConnectionOptions,
  balancers: KnownBalancers,
  wasInterrupted: boolean,
  output: Output,
): Promise<ExitCode> {
  const uninterruptible = new AbortController().signal;
  // Every connection adds a listener.
  setMaxListeners(0, uninterruptible);
  using deployment = await openDeployment(connection, uninterruptible, { balancers }).catch(
    (error: unknown) => {
      // After Ctrl-C, the error itself is not printed.
      output.note('Still paused, because no sentinel could be queried. Run "switchmaster resume".');
      throw error;
    },
  );
  const snapshot = await collectSnapshot(deployment, uninterruptible);
  if (!wasInterrupted || !pauseOf(snapshot) || isMasterUp(snapshot))
    return await resume(deployment, snapshot, output);
  const reason = `${describeFailover(snapshot)} Run "switchmaster resume" when you are ready.`;
  output.json({ verdict: 'unfinished', name: deployment.name, changes: [], reasons: [reason] });
  output.text(`${output.colors.red('Still paused.')} ${reason}`);
  return exitCodes.failed;
}

function refuse(reasons: readonly string[], output: Output): ExitCode {
  output.json({ verdict: 'unsafe', reasons });
  output.text(`${output.colors.red('Could not pause:')}\n${bulletList(reasons, output.width).join('\n')}`);
  return exitCodes.failed;
}

function parseMinutes(text: string): number {
  const [, number, unit] = /^(\d+)(m|h)?$/.exec(text) ?? [];
  const minutes = Number(number) * (unit === 'h' ? 60 : 1);
  if (minutes >= 10 && minutes <= 24 * 60) return minutes;
  throw new InvalidArgumentError('Expected 10m to 24h.');
}
