import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress } from '@switchmaster/core';
import { type Command, InvalidArgumentError } from 'commander';
import { confirm, requireConsent } from '../confirm.ts';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { type Deployment, openDeployment } from '../deployment.ts';
import { isQueryable, masterOf, type Snapshot } from '../doctor/snapshot.ts';
import { collectSnapshot } from '../doctor/collect.ts';
import { duration } from '../doctor/format.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { createOutput, type Output } from '../output.ts';
import { bulletList } from '../wrap.ts';
import { beginPause, endPause } from './apply.ts';
import { type Change, pauseOf, planPause } from './state.ts';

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

"switchmaster guard" ends the pause when it is over. Without a guard, use --wait or "switchmaster resume". During a pause,
the sentinels replace only a master that has been gone for the length of the pause.
You can fail over by hand at any time.`;

export function registerPause(program: Command, context: Context): void {
  const command = program
    .command('pause')
    .description('keep the sentinels from replacing the master, for maintenance')
    .option('--for <duration>', 'minutes, or a time such as 45m or 2h; from 10m to 24h', toMinutes, 30)
    .option('--wait', 'keep running, and resume at the end of the pause or at Ctrl-C')
    .option('--json', 'one object on stdout')
    .addHelpText('after', pauseEpilogue);
  addConnectionOptions(command).action(async (options: PauseOptions) => {
    const output = createOutput(context, options);
    const connection = await readConnectionOptions(command, context);
    context.exitCode = await pause(connection, options, context.signal, output);
    if (options.wait !== true || context.exitCode !== exitCodes.ok) return;
    await sleep(options.for * 60_000, undefined, { signal: context.signal }).catch(() => {});
    // The pause ends even if the wait was interrupted.
    context.mustFinish = true;
    const never = new AbortController().signal;
    using deployment = await openDeployment(connection, never);
    context.exitCode = await resume(deployment, await collectSnapshot(deployment, never), output);
  });
}

export function registerResume(program: Command, context: Context): void {
  const command = program
    .command('resume')
    .description('end a pause: the sentinels replace the master again')
    .option('-y, --yes', 'do not ask, even if the sentinels will replace a lost master at once')
    .option('--json', 'one object on stdout');
  addConnectionOptions(command).action(async (options: ResumeOptions) => {
    const output = createOutput(context, options);
    using deployment = await openDeployment(await readConnectionOptions(command, context), context.signal);
    const snapshot = await collectSnapshot(deployment, context.signal);
    if (pauseOf(snapshot) && !isMasterUp(snapshot)) {
      requireConsent(context, options);
      output.note('The master does not answer: the sentinels will replace it at once.');
      if (!(await confirm(context, output, options))) return void (context.exitCode = exitCodes.interrupted);
    }
    context.exitCode = await resume(deployment, snapshot, output);
  });
}

async function pause(
  connection: ConnectionOptions,
  options: PauseOptions,
  signal: AbortSignal,
  output: Output,
): Promise<ExitCode> {
  using deployment = await openDeployment(connection, signal);
  const { name, servers } = deployment;
  const snapshot = await collectSnapshot(deployment, signal);
  const plan = planPause(snapshot, options.for);
  if (plan.kind === 'stop') return refuse(plan.reasons, output);
  noteUnreachable(snapshot, 'is not paused', output);
  if (plan.warning) output.note(plan.warning);
  const failures = await beginPause(servers, name, plan.changes);
  if (failures.length > 0) {
    const back = plan.changes.map(({ at, from, to }) => ({ at, from: to, to: from }));
    return refuse([...failures, ...(await beginPause(servers, name, back))], output);
  }
  const lengthMs = options.for * 60_000;
  const until = new Date(Date.now() + lengthMs);
  output.json({ verdict: 'paused', name, lengthMs, until, changes: plan.changes.map(changeJson) });
  output.text(
    `Paused until ${until.toISOString()}: the sentinels wait ${duration(lengthMs)} before they replace the master of ${name}. "switchmaster resume" ends it.`,
  );
  return exitCodes.ok;
}

async function resume({ name, servers }: Deployment, snapshot: Snapshot, output: Output): Promise<ExitCode> {
  const changes = pauseOf(snapshot)?.changes ?? [];
  noteUnreachable(snapshot, 'stays as it is: resume again when it is back', output);
  const failures = await endPause(servers, name, changes, isMasterUp(snapshot));
  output.json({
    verdict: failures.length > 0 ? 'unfinished' : 'resumed',
    ...{ name, changes: changes.map(changeJson), reasons: failures },
  });
  if (failures.length > 0) {
    output.text(`${output.colors.red('Unfinished:')}\n${bulletList(failures, output.width).join('\n')}`);
    return exitCodes.failed;
  }
  output.text(
    changes.length > 0
      ? `Resumed: the sentinels replace the master of ${name} when it is gone for ${duration(Math.max(...changes.map(({ to }) => to)))}.`
      : `The sentinels of ${name} were not paused.`,
  );
  return exitCodes.ok;
}

function refuse(reasons: readonly string[], output: Output): ExitCode {
  output.json({ verdict: 'unsafe', reasons });
  output.text(`${output.colors.red('Not paused:')}\n${bulletList(reasons, output.width).join('\n')}`);
  return exitCodes.failed;
}

function noteUnreachable({ sentinels }: Snapshot, what: string, output: Output): void {
  for (const { address } of sentinels.filter((one) => !isQueryable(one)))
    output.note(`Sentinel ${formatAddress(address)} cannot be reached, and ${what}.`);
}

function isMasterUp(snapshot: Snapshot): boolean {
  const master = masterOf(snapshot);
  return master !== undefined && isQueryable(master) && master.role === 'master';
}

function changeJson({ at, ...values }: Change): object {
  return { at: formatAddress(at), ...values };
}

function toMinutes(text: string): number {
  const [, number, unit] = /^(\d+)(m|h)?$/.exec(text) ?? [];
  const minutes = Number(number) * (unit === 'h' ? 60 : 1);
  if (minutes >= 10 && minutes <= 24 * 60) return minutes;
  throw new InvalidArgumentError('Expected 10m to 24h.');
}
