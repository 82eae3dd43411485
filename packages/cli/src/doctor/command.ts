import { type Command, InvalidArgumentError, Option } from 'commander';
import { type NodeAddress, parseAddress } from '@switchmaster/core';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readAllConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { openDeployment } from '../deployment.ts';
import { exitCodes } from '../exit-code.ts';
import { checkGuardReadiness } from '../guard/readiness.ts';
import { checkGuardPermissions } from '../guard/permissions.ts';
import { NamesOption } from '../names-option.ts';
import { createOutput, helpWidth } from '../output.ts';
import type { Command as ServerCommand } from './advice.ts';
import { runRules, hasSeverityAtLeast } from './run-rules.ts';
import { reportJson } from './report-json.ts';
import { type MasterReport, renderAll } from './render-all.ts';
import { renderReport } from './render.ts';
import { severities, type Rule, type Severity } from './rule.ts';
import { wrap } from '../wrap.ts';
import { rules } from './rules/index.ts';
import { cliTargets, shellLines } from './shell.ts';
import { sortSnapshot } from './snapshot.ts';
import { collectSnapshot } from './collect.ts';

interface DoctorOptions {
  readonly rule: readonly Rule[];
  readonly ignore: readonly Rule[];
  readonly failOn: Severity | 'never';
  readonly guard?: boolean;
  readonly node?: readonly NodeAddress[];
  readonly json?: boolean;
}

const examples = `
Examples:
  $ switchmaster doctor -h s1                       # every master that this sentinel knows
  $ switchmaster doctor --sentinel s1:26379 --name mymaster
  $ SWITCHMASTER_NODE_PASSWORD=… switchmaster doctor --url redis+sentinel://s1,s2,s3/mymaster
  $ switchmaster doctor --ignore persistence,single-host --fail-on problem
  $ switchmaster doctor --json | jq '.findings[].what'

Exit codes:
  0  nothing is wrong, or nothing as bad as --fail-on says
  1  something is wrong
  2  wrong usage
  3  no sentinel answers, or none knows the name`;

export function registerDoctor(program: Command, context: Context): void {
  const command = program
    .command('doctor')
    .summary('say what is wrong with a deployment, why it matters and what to do')
    .description(
      'Asks all sentinels and nodes, and says what is wrong, why it matters and what to do, in order of severity. It changes nothing.',
    )
    .addOption(
      ruleOption('--rule <names>', 'check only these rules, with commas between them').default(rules, 'all'),
    )
    .addOption(ruleOption('--ignore <names>', 'leave out these rules').default([], 'none'))
    .addOption(
      new Option('--fail-on <severity>', 'exit with 1 from this severity on')
        .choices([...severities, 'never'])
        .default('warning'),
    )
    .option('--node <host:port>', 'also ask this node, which the sentinels may have forgotten', toAddresses)
    .option('--guard', 'also check what "switchmaster guard" needs')
    .option('--json', 'print one line of JSON')
    .addHelpText('after', `${listRules()}\n${examples}`);
  addConnectionOptions(command).action(async (options: DoctorOptions) => {
    const output = createOutput(context, options);
    const connections = await readAllConnectionOptions(command, context);
    const all: MasterReport[] = [];
    for (const connection of connections) all.push(await diagnoseMaster(connection, options, context));
    const [only] = all;
    const [connection] = connections;
    if (only && connection && all.length === 1) {
      const entries = cliTargets(connection, only.snapshot, context.env);
      const lines = (commands: readonly ServerCommand[]): string[] => shellLines(commands, entries);
      output.text(renderReport(only.snapshot, only.findings, { ...output, lines }));
      output.json(reportJson(only.snapshot, only.findings));
    } else {
      output.text(renderAll(all, output));
      output.json({ masters: all.map(({ snapshot, findings }) => reportJson(snapshot, findings)) });
    }
    const { failOn } = options;
    const isBad = failOn !== 'never' && all.some(({ findings }) => hasSeverityAtLeast(findings, failOn));
    context.exitCode = isBad ? exitCodes.failed : exitCodes.ok;
  });
}

async function diagnoseMaster(
  connection: ConnectionOptions,
  { rule, ignore, guard, node = [] }: DoctorOptions,
  { signal }: Context,
): Promise<MasterReport> {
  using deployment = await openDeployment(connection, signal);
  const snapshot = sortSnapshot(await collectSnapshot(deployment, signal, node));
  signal.throwIfAborted();
  const guardFindings =
    guard === true ? [...(await checkGuardPermissions(deployment)), ...checkGuardReadiness(snapshot)] : [];
  const chosen = rule.filter((one) => !ignore.includes(one));
  return { snapshot, findings: [...guardFindings, ...runRules(snapshot, chosen)] };
}

function toAddresses(text: string, before: readonly NodeAddress[] = []): NodeAddress[] {
  try {
    const given = text.split(',').map((one) => parseAddress(one.trim(), 6379));
    return [...before, ...given];
  } catch (error) {
    throw new InvalidArgumentError(`${(error as Error).message}.`);
  }
}

function ruleOption(flags: string, description: string): Option {
  return new NamesOption(flags, description, rules).argParser((text) =>
    text.split(',').map((name) => ruleNamed(name.trim())),
  );
}

function ruleNamed(name: string): Rule {
  const found = rules.find((rule) => rule.name === name);
  if (!found)
    throw new InvalidArgumentError(
      `There is no rule '${name}'. See "switchmaster doctor --help" for their names.`,
    );
  return found;
}

function listRules(): string {
  const indent = Math.max(...rules.map(({ name }) => name.length)) + 4;
  const lines = rules.flatMap(({ name, summary }) =>
    wrap(summary, helpWidth - indent).map((line, i) => `  ${i === 0 ? name : ''}`.padEnd(indent) + line),
  );
  return ['\nRules:', ...lines].join('\n');
}
