import { randomBytes } from 'node:crypto';
import type { LossEvent } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';

import { type Command, InvalidArgumentError, Option } from 'commander';
import { confirm, requireConsent } from '../../terminal/confirm.ts';
import {
  addConnectionOptions,
  readConnectionOptions,
  type ConnectionOptions,
} from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { UsageError } from '../../terminal/errors.ts';
import { exitCodes, type ExitCode } from '../../terminal/exit-code.ts';
import { createOutput, type Output } from '../../terminal/output.ts';

import { clientNames, loadClient, type ClientName } from './clients/index.ts';
import { drill } from './drill.ts';
import { faultNames, faults, type FaultName } from './faults.ts';
import { DrillKeys, ttlSeconds } from './keys.ts';
import { describePlan, render, drillReport, hasFailed, type DrillReport } from './report.ts';
import { openTarget, type DrillTarget } from './target.ts';
import { warningAfterDrill, warningsBeforeFailover } from './warnings.ts';
import { isIntegerBetween, numberFlag } from '../../options/number-flag.ts';

interface Options {
  readonly fault: FaultName;
  readonly client: ClientName;
  readonly clientOptions: Readonly<Record<string, unknown>>;
  readonly rate: number;
  readonly prefix: string;
  readonly pauseMs?: number;
  readonly yes?: boolean;
  readonly json?: boolean;
}

const stepTimeoutMs = 60_000;

const epilogue = `
Examples:
  switchmaster drill --fault failover --sentinel s1:26379 --name mymaster
  switchmaster drill --fault failover --client ioredis \\
    --client-options '{"failoverDetector":true}'
  switchmaster drill --fault kill-connection --yes --json

Clients: "core" is a minimal built-in client. "ioredis" and "node-redis" use
their own Sentinel support, and "switchmaster-…" use our adapters. Packages are
loaded from the current directory if they are installed there. Exits with 1 if
acknowledged writes were lost, writes never got a reply or did not resume, or
the fault did not take effect.`;

export function registerDrill(program: Command, context: Context): void {
  const command = program
    .command('drill')
    .description('measure lost writes and downtime in a test failover')
    .addOption(
      new Option(
        '-f, --fault <fault>',
        'the fault to inject (required). In a failover, other clients can lose writes',
      )
        .choices(faultNames)
        .makeOptionMandatory(),
    )
    .addOption(new Option('--client <client>', 'the client that writes').choices(clientNames).default('core'))
    .option('--client-options <json>', 'extra options for that client', parseClientOptions, {})
    .option('--rate <writes>', 'writes per second', integerBetween(1, 5000), 200)
    .option(
      '--prefix <prefix>',
      'prefix of the test keys; a random part is appended',
      parsePrefix,
      'switchmaster:drill:',
    )
    .option(
      '--pause-ms <ms>',
      'how long --fault pause lasts (default: 1000, or half of down-after-milliseconds if that is less)',
      integerBetween(1, 10_000),
    )
    .option('-y, --yes', 'do not ask for confirmation')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    requireConsent(context, options);
    context.exitCode = await runDrill(await readConnectionOptions(command, context), options, context);
  });
}

async function runDrill(
  deployment: ConnectionOptions,
  options: Options,
  context: Context,
): Promise<ExitCode> {
  const { pauseMs, client, fault, rate } = options;
  const output = createOutput(context, options);
  const connect = await loadClient(client);
  const runId = randomBytes(6).toString('hex');
  const prefix = `${options.prefix}${runId}:`;
  const connectionName = `switchmaster-drill-${runId}`;
  await using target = await openTarget(deployment, createServers(deployment), { connectionName, pauseMs });

  if (fault === 'pause') checkPause(target);
  output.note(describePlan(target, { fault, client, rate, prefix }, output.width));
  const warnings = fault === 'failover' ? await warningsBeforeFailover(deployment, context.signal) : [];
  for (const warning of warnings) output.note(`Warning: ${warning}`);
  if (!(await confirm(context, output, options))) return exitCodes.interrupted;
  const keys = new DrillKeys(prefix);
  const connectedClient = await connect({ deployment, connectionName, options: options.clientOptions });
  const log = (line: string): void => output.note(line);
  let report: DrillReport;
  let loss: LossEvent | undefined;
  target.resolver.on('loss', (event) => (loss = event));
  try {
    const stats = await drill({
      target,
      keys,
      log,
      client: connectedClient,
      fault: faults[fault],
      perSecond: rate,
      timeoutMs: stepTimeoutMs,
      signal: context.signal,
    });
    report = drillReport(fault, client, stats, loss);
  } finally {
    await connectedClient.close();
    await cleanUp(keys, target, output);
  }
  output.json(report);
  output.text(render(report, output));
  const warning = await warningAfterDrill(target);
  if (warning) output.note(`Warning: ${warning}. "switchmaster doctor" shows its state.`);
  return hasFailed(report) ? exitCodes.failed : exitCodes.ok;
}

/**
 * Rejects a `--pause-ms` that would cause a failover. `CLIENT PAUSE WRITE` also blocks each sentinel's `PUBLISH`, and
 * the `PING` queued behind it, so the sentinels mark the master as down.
 */
function checkPause({ pauseMs, downAfterMs }: DrillTarget): void {
  if (pauseMs < downAfterMs) return;
  const expected = `less than down-after-milliseconds (${downAfterMs}), because a longer pause causes a failover`;
  throw new UsageError(`--pause-ms: expected ${expected}, got ${pauseMs}`);
}

async function cleanUp(keys: DrillKeys, target: DrillTarget, output: Output): Promise<void> {
  const { count, prefix } = keys;
  const { left, error } = await keys.remove(target);
  if (left === 0) return output.note(`deleted all keys with the prefix ${prefix} (${count})\n`);
  output.note(
    `could not delete ${left} of ${count} keys with the prefix ${prefix} (${error?.message ?? 'no error'}); ` +
      `they expire ${ttlSeconds / 60} minutes after they were written`,
  );
}

/** Commander would print the value, which may contain a password, with an `InvalidArgumentError`. */
function parseClientOptions(text: string): Readonly<Record<string, unknown>> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    value = undefined;
  }
  if (typeof value === 'object' && value !== null && !Array.isArray(value))
    return value as Record<string, unknown>;
  throw new UsageError(
    '--client-options: expected a JSON object (the value is not shown, as it may contain a password)',
  );
}

function integerBetween(lowest: number, highest: number): (text: string) => number {
  return numberFlag(`a whole number from ${lowest} to ${highest}`, isIntegerBetween(lowest, highest));
}

function parsePrefix(text: string): string {
  if (/^[\w:{}.-]+$/.test(text)) return text;
  throw new InvalidArgumentError('Expected letters, digits and : { } . - _ only.');
}
