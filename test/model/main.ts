import { fork } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { compareWithRelease, loadRelease } from './compare.ts';
import { kinds, replay, search, type Finding, type Kind, type SearchResult } from './kinds.ts';
import type { Outcome } from './simulation.ts';

interface Options {
  readonly runs: number;
  readonly seed: number;
  readonly kind?: Kind;
  readonly path?: string;
  readonly history?: string;
  readonly againstRelease: boolean;
  readonly part: boolean;
}

/** A fixed size, so that every machine runs the same histories. */
const runsPerPart = 5000;
const names = Object.keys(kinds) as Kind[];

// `pnpm model -- --seed 1` passes the `--` on.
const argv = process.argv.slice(2);
const { runs, seed, path, history, againstRelease, ...choice } = createCommand()
  .parse(argv[0] === '--' ? argv.slice(1) : argv, { from: 'user' })
  .opts<Options>();

if (history !== undefined) print(await replay(choice.kind ?? 'planned', JSON.parse(history), true));
else if (choice.part || path !== undefined) await run(choice.kind ?? 'planned');
else await runInParts();

function print({ trace, violation }: Outcome, ...more: string[]): void {
  process.stdout.write(
    [...trace, '', violation?.message ?? 'No invariant is violated.', ...more, ''].join('\n'),
  );
  if (violation) process.exitCode = 1;
}

async function run(kind: Kind): Promise<void> {
  const findings: Finding[] = [];
  const onFinding = againstRelease ? (finding: Finding) => findings.push(finding) : undefined;
  const { failure, numRuns, counts } = await search(kind, { runs, seed, path, onFinding });
  if (choice.part) process.send?.(counts);
  if (findings.length > 0 && (await compareWithRelease(findings))) process.exitCode = 1;
  if (failure === undefined)
    return path === undefined ? undefined : print({ trace: [], violation: undefined });
  print(
    failure,
    `Found after ${numRuns} histories. To replay: pnpm model --kind ${kind} --seed ${seed} --path ${failure.path}`,
    `Or, without the generator: pnpm model --kind ${kind} --history '${JSON.stringify(failure.history)}'`,
  );
}

/** Each part has its own process and seed, so a failure can be replayed without the other parts. */
async function runInParts(): Promise<void> {
  // Loading must also fail a search that has no finding.
  if (againstRelease) process.stdout.write(`Findings are compared with ${(await loadRelease()).name}.\n`);
  const parts = (choice.kind ? [choice.kind] : names).flatMap((kind) => {
    const total = choice.kind ? runs : Math.round((runs * kinds[kind].share) / 100);
    return Array.from({ length: Math.ceil(total / runsPerPart) }, (_, i) => {
      return { kind, seed: seed + i, runs: Math.min(runsPerPart, total - i * runsPerPart) };
    });
  });
  const totals = new Map<string, number>();
  const add = (counts: SearchResult['counts']): void =>
    Object.entries(counts).forEach(([remark, count]) =>
      totals.set(remark, (totals.get(remark) ?? 0) + count),
    );
  const work = async (): Promise<void> => {
    for (let part = parts.shift(); part; part = parts.shift()) {
      const startedAt = performance.now();
      const options = ['--part', '--kind', part.kind, '--runs', `${part.runs}`, '--seed', `${part.seed}`];
      if (againstRelease) options.push('--against-release');
      const child = fork(import.meta.filename, options).on('message', add);
      const [code] = (await once(child, 'close')) as [number | null];
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(0);
      const result = code === 0 ? `no ${againstRelease ? 'regressions' : 'violations'}` : 'FAILED';
      process.stdout.write(
        `${part.kind}, seed ${part.seed}: ${part.runs} histories in ${seconds} s, ${result}\n`,
      );
      if (code !== 0) process.exitCode = 1;
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  process.stdout.write('\nhistories\n');
  for (const remark of [...totals.keys()].sort())
    process.stdout.write(`${`${totals.get(remark)}`.padStart(9)}  ${remark}\n`);
}

function createCommand(): Command {
  return new Command('model')
    .usage('[options]')
    .description('Runs simulated failovers on all CPU cores. See test/model/README.md.')
    .option('--runs <number>', 'number of histories', wholeNumber(1), 50_000)
    .option('--seed <number>', 'random seed', wholeNumber(0), 1)
    .addOption(new Option('--kind <kind>', 'run only this kind').choices(names))
    .option('--path <path>', 'replay a failure and print its trace')
    .option('--history <json>', 'run this history and print its trace')
    .addOption(
      new Option('--against-release', 'list all findings, and fail only for regressions')
        .default(false)
        .conflicts(['path', 'history']),
    )
    .addOption(new Option('--part', 'run as a worker process').default(false).hideHelp())
    .helpOption('-h, --help', 'show this help')
    .allowExcessArguments(false);
}

function wholeNumber(from: number): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (text.trim() !== '' && Number.isSafeInteger(number) && number >= from) return number;
    throw new InvalidArgumentError(`Expected an integer of at least ${from}.`);
  };
}
