import { type Command, InvalidArgumentError, Option } from 'commander';
import { SwitchmasterError, type NodeAddress } from '@switchmaster/core';
import { parseAddress } from '@switchmaster/core/internal';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readAllConnectionOptions,
} from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { openDeployment, type TimedOutServers } from '../../servers/deployment.ts';
import { KnownBalancers } from '../../servers/sentinels/balancers.ts';
import { withoutBalancedCommands } from './balanced-commands.ts';
import { withCausesFirst } from './causes-first.ts';
import { UsageError } from '../../terminal/errors.ts';
import { exitCodes } from '../../terminal/exit-code.ts';
import { checkGuardReadiness } from '../../diagnosis/guard-readiness.ts';
import { checkGuardPermissions } from '../../diagnosis/guard-permissions.ts';
import { NamesOption } from '../../options/names-option.ts';
import { createOutput, helpWidth } from '../../terminal/output.ts';
import type { Command as ServerCommand } from '../../diagnosis/advice.ts';
import { runRules, hasSeverityAtLeast } from '../../diagnosis/run-rules.ts';
import { reportJson } from './report-json.ts';
import { type MasterReport, renderAll } from './render-all.ts';
import { renderReport } from './render.ts';
import { severities, type Rule, type Severity } from '../../diagnosis/rule.ts';
import { wrap } from '../../terminal/wrap.ts';
import { rules } from '../../diagnosis/rules/index.ts';
import { shellLines } from './shell.ts';
import { sortSnapshot } from '../../snapshot/snapshot.ts';
import { type ClientListReader, sharedClientListReader } from '../../snapshot/client-list.ts';
import { collectSnapshot } from '../../snapshot/collect.ts';
import { withoutPeriod } from '../../terminal/format.ts';
import { requiringEvidence, uncheckedGuardRights } from '../../diagnosis/unchecked.ts';

interface DoctorOptions {
  readonly rule: readonly Rule[];
  readonly ignore: readonly Rule[];
  readonly failOn: Severity | 'never';
  readonly guard?: boolean;
  readonly node?: readonly NodeAddress[];
  readonly json?: boolean;
}

/** What the checks of several masters share. */
interface SharedQueries {
  readonly timedOut: TimedOutServers;
  readonly balancers: KnownBalancers;
  readonly clientListReader: ClientListReader;
}

/** How many masters are checked at a time. */
const concurrency = 16;

const examples = `
Examples:
  switchmaster doctor -h s1    # every master that this sentinel monitors
  switchmaster doctor --sentinel s1:26379 --name mymaster
  switchmaster doctor --url redis+sentinel://s1,s2,s3/mymaster
  switchmaster doctor --ignore persistence,single-host --fail-on problem
  switchmaster doctor --json | jq '.findings[].what'

A rule that --rule names reports a problem if it could check nothing.

Exit codes:
  0  no finding reaches the severity of --fail-on
  1  at least one finding does
  2  invalid usage
  3  no sentinel responds, or none monitors the name`;

export function registerDoctor(program: Command, context: Context): void {
  const command = program
    .command('doctor')
    .summary('find faults in a deployment and say how to fix them')
    .description(
      'Queries all sentinels and nodes, and reports what is wrong, why it matters and what to do, most severe first. It changes nothing.',
    )
    .addOption(
      ruleOption('--rule <names>', 'run only these rules (comma-separated, repeatable)').default(
        rules,
        'all',
      ),
    )
    .addOption(ruleOption('--ignore <names>', 'skip these rules').default([], 'none'))
    .addOption(
      new Option('--fail-on <severity>', 'exit with 1 at this severity or above')
        .choices([...severities, 'never'])
        .default('warning'),
    )
    .option('--node <host:port>', 'also query a node that the sentinels do not list', toAddresses)
    .option('--guard', 'also check the requirements of the guard')
    .option('--json', 'print the result as one line of JSON')
    .addHelpText('after', `${listRules()}\n${examples}`);
  addConnectionOptions(command).action(async (options: DoctorOptions) => {
    const output = createOutput(context, options);
    if (chosenRules(options).length === 0 && options.guard !== true)
      throw new UsageError('--ignore leaves no rule to run. Remove a name from it.');
    const timedOut: TimedOutServers = new Map();
    const connections = await readAllConnectionOptions(command, context, timedOut);
    if (connections.length === 0 && options.rule !== rules)
      throw new SwitchmasterError(
        'NAME_UNKNOWN',
        'The sentinels monitor no master, so no rule could be checked.',
      );
    const shared: SharedQueries = {
      timedOut,
      balancers: new KnownBalancers(),
      clientListReader: sharedClientListReader(),
    };
    const all: MasterReport[] = [];
    for (let i = 0; i < connections.length; i += concurrency) {
      const batch = connections.slice(i, i + concurrency);
      all.push(...(await Promise.all(batch.map((one) => diagnoseMaster(one, options, context, shared)))));
    }
    const areRulesNamed = options.rule !== rules;
    const [only] = all;
    const [connection] = connections;
    if (only && connection && all.length === 1) {
      const shell = { options: connection, snapshot: only.snapshot, env: context.env };
      const lines = (commands: readonly ServerCommand[]): string[] => shellLines(commands, shell);
      output.text(renderReport(only.snapshot, only.findings, { ...output, lines, areRulesNamed }));
      output.json(reportJson(only.snapshot, only.findings));
    } else {
      output.text(renderAll(all, output, areRulesNamed));
      output.json({ masters: all.map(({ snapshot, findings }) => reportJson(snapshot, findings)) });
    }
    const { failOn } = options;
    const isBad = failOn !== 'never' && all.some(({ findings }) => hasSeverityAtLeast(findings, failOn));
    context.exitCode = isBad ? exitCodes.failed : exitCodes.ok;
  });
}

async function diagnoseMaster(
  connection: ConnectionOptions,
  options: DoctorOptions,
  { signal }: Context,
  { timedOut, balancers, clientListReader }: SharedQueries,
): Promise<MasterReport> {
  const { guard, node = [] } = options;
  using deployment = await openDeployment(connection, signal, { timedOut, balancers });
  const snapshot = sortSnapshot(
    await collectSnapshot(deployment, signal, { extraNodes: node, clientListReader }),
  );
  signal.throwIfAborted();
  const guardFindings =
    guard === true ? [...(await checkGuardPermissions(deployment)), ...checkGuardReadiness(snapshot)] : [];
  const findings = [...guardFindings, ...withCausesFirst(runRules(snapshot, chosenRules(options)), snapshot)];
  return { snapshot, findings: findings.map((one) => withoutBalancedCommands(one, snapshot)) };
}

/** Without `--rule`, the option's value is `rules` itself. */
function chosenRules({ rule, ignore, guard }: DoctorOptions): Rule[] {
  const chosen = rule.filter((one) => !ignore.includes(one));
  if (rule === rules) return chosen;
  return [...chosen.map(requiringEvidence), ...(guard === true ? [uncheckedGuardRights] : [])];
}

function toAddresses(text: string, previous: readonly NodeAddress[] = []): NodeAddress[] {
  try {
    const addresses = text.split(',').map((one) => parseAddress(one.trim(), 6379));
    return [...previous, ...addresses];
  } catch (error) {
    throw new InvalidArgumentError(`${withoutPeriod((error as Error).message)}.`);
  }
}

function ruleOption(flags: string, description: string): Option {
  return new NamesOption(flags, description, rules).argParser((text, previous: readonly Rule[]) => {
    const named = text.split(',').map((name) => findRule(name.trim()));
    return [...new Set([...(previous === rules ? [] : previous), ...named])];
  });
}

function findRule(name: string): Rule {
  const found = rules.find((rule) => rule.name === name);
  if (!found)
    throw new InvalidArgumentError(`Unknown rule '${name}'. "switchmaster doctor --help" lists the rules.`);
  return found;
}

function listRules(): string {
  const indent = Math.max(...rules.map(({ name }) => name.length)) + 4;
  const lines = rules.flatMap(({ name, summary }) =>
    wrap(summary, helpWidth - indent).map((line, i) => `  ${i === 0 ? name : ''}`.padEnd(indent) + line),
  );
  return ['\nRules:', ...lines].join('\n');
}
