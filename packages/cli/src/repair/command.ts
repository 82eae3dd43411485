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
import { isReached, isSilent, masterOf, type NodeFacts, type Survey } from '../doctor/survey.ts';
import { takeSurvey } from '../doctor/take-survey.ts';
import { problemOfMaster } from '../doctor/trouble.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { Line } from '../line.ts';
import { createOutput, type Output } from '../output.ts';
import { listLines } from '../wrap.ts';
import { findHolder } from '../switchover/claim.ts';
import { applyRemedy, describeRemedy } from './apply.ts';
import { obstacleTo, type Remedy, remediesFor } from './remedies.ts';

interface Options {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** For a failover that is under way, and for the sentinels to agree after it. */
const calmMs = 60_000;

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
  const found = await surveyInCalm(connection, context, output);
  if (typeof found === 'string') {
    output.json({ verdict: 'unfinished', reasons: [found], steps: [] });
    output.text(output.colors.red(`Nothing was done: ${found.replace(/\.$/, '')}.`));
    return exitCodes.failed;
  }
  const remedies = remediesFor(found);
  const intended = [...remedies.map(describeRemedy), 'ends every pause of writes'];
  output.text(`Repair of ${found.name}:\n\n${listLines(intended, output.width).join('\n')}\n`);
  if (options.dryRun === true) {
    output.json({ verdict: 'dry-run', remedies: remedies.map(remedyJson) });
    output.text('Nothing was done (--dry-run).');
    return exitCodes.ok;
  }
  if (!(await confirm(context, output, options))) return exitCodes.interrupted;
  using deployment = await openDeployment(connection, context.signal);
  const failures = await carryOut(deployment, remedies, found);
  const verdict = failures.length === 0 ? 'repaired' : 'unfinished';
  output.json({ verdict, remedies: remedies.map(remedyJson), reasons: failures });
  output.text(
    failures.length === 0
      ? output.colors.green('Repaired: one master, and all settings are what they were.')
      : `${output.colors.red('Unfinished:')}\n${listLines(failures, output.width).join('\n')}`,
  );
  return failures.length === 0 ? exitCodes.ok : exitCodes.failed;
}

/** Waits for a failover that the dead process began. Returns the obstacle that is left at the deadline. */
async function surveyInCalm(
  connection: ConnectionOptions,
  { signal }: Context,
  output: Output,
): Promise<Survey | string> {
  let told: string | undefined;
  for (const deadline = performance.now() + calmMs; ;) {
    using deployment = await openDeployment(connection, signal);
    const survey = await takeSurvey(deployment, signal);
    signal.throwIfAborted();
    const master = masterOf(survey);
    const obstacle = obstacleTo(survey) ?? (master && (await switchoverAt(deployment.servers, master)));
    if (obstacle === undefined) return survey;
    // Waiting does not cure a refusal.
    if (master && !isReached(master) && !isSilent(master)) return problemOfMaster(master) ?? obstacle;
    if (performance.now() > deadline) return obstacle;
    if (obstacle !== told) output.note(`Waiting: ${obstacle}.`);
    told = obstacle;
    await sleep(200, undefined, { signal });
  }
}

/** A switchover that runs needs its pause and its settings. */
async function switchoverAt(servers: Servers, { address }: NodeFacts): Promise<string | undefined> {
  using line = new Line(servers, 'node', address);
  const holder = await findHolder(line).catch(() => undefined);
  return holder && `a switchover runs, from ${holder}`;
}

/** Demotes the second master first, while its writes are paused. Returns the failures. */
async function carryOut(
  { servers, name }: Deployment,
  remedies: readonly Remedy[],
  { nodes }: Survey,
): Promise<string[]> {
  const failures: string[] = [];
  // A stale master stays paused, since its writes would be lost.
  const kept = new Set<string>();
  for (const remedy of remedies) {
    await applyRemedy(servers, name, remedy).catch((error: unknown) => {
      failures.push(`${describeRemedy(remedy)}: ${(error as Error).message}`);
      if (remedy.kind === 'demote') kept.add(addressKey(remedy.at));
    });
  }
  for (const { address } of nodes.filter((node) => isReached(node) && !kept.has(addressKey(node.address)))) {
    using line = new Line(servers, 'node', address);
    await line.request('CLIENT', 'UNPAUSE').catch((error: unknown) => {
      failures.push(`CLIENT UNPAUSE at ${line.where}: ${(error as Error).message}`);
    });
  }
  return failures;
}

function remedyJson(remedy: Remedy): object {
  const { at, ...rest } = remedy;
  return {
    ...rest,
    at: formatAddress(at),
    ...('master' in remedy && { master: formatAddress(remedy.master) }),
  };
}
