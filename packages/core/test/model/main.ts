import { fork } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from 'commander';
import { allKinds, kinds, search, type Kind } from './kinds.ts';

interface RunOptions {
  readonly runs: number;
  readonly seed: number;
  readonly kind?: Kind;
  readonly path?: string;
  readonly part: boolean;
}

/** A fixed size, so that every machine runs the same histories. */
const runsPerPart = 5000;

// `pnpm model -- --seed 1` passes the `--` on.
const argv = process.argv.slice(2);
const { runs, seed, path, ...choice } = createCommand()
  .parse(argv[0] === '--' ? argv.slice(1) : argv, { from: 'user' })
  .opts<RunOptions>();
const chosen = choice.kind ? [choice.kind] : kinds;

if (choice.part || path !== undefined) {
  for (const kind of chosen) if (!(await run(kind))) process.exitCode = 1;
} else {
  for (const kind of chosen) if (!(await runInParts(kind))) process.exitCode = 1;
}

async function run(kind: Kind): Promise<boolean> {
  const { failure } = await search(kind, { runs, seed, path });
  if (failure === undefined) {
    if (path !== undefined) process.stdout.write(`${kind}: that history violates no invariant\n`);
    return true;
  }
  const replay = `pnpm model --kind ${kind} --seed ${seed} --path ${failure.path}`;
  process.stdout.write(
    [...failure.trace, '', failure.error.message, `To replay: ${replay}`].join('\n') + '\n',
  );
  return false;
}

/** Each part has its own process and seed, so a failure can be replayed without the other parts. */
async function runInParts(kind: Kind): Promise<boolean> {
  const startedAt = performance.now();
  let next = 0;
  let hasPassed = true;
  const work = async (): Promise<void> => {
    for (let part = next++; part * runsPerPart < runs; part = next++) {
      const count = Math.min(runsPerPart, runs - part * runsPerPart);
      const options = ['--part', '--kind', kind, '--runs', `${count}`, '--seed', `${seed + part}`];
      const [code] = (await once(fork(import.meta.filename, options), 'exit')) as [number | null];
      hasPassed &&= code === 0;
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(0);
  process.stdout.write(
    `${kind}: ${runs} histories in ${seconds} s, ${hasPassed ? 'no violations' : 'FAILED'}\n`,
  );
  return hasPassed;
}

function createCommand(): Command {
  return new Command('model')
    .usage('[options]')
    .description('Runs simulated failovers on all CPU cores. See packages/core/test/model/README.md.')
    .option('--runs <number>', 'number of histories of each kind', wholeNumber(1), 100_000)
    .option('--seed <number>', 'random seed', wholeNumber(0), 1)
    .addOption(new Option('--kind <kind>', 'run only this kind').choices(allKinds))
    .option('--path <path>', 'replay a failure and print its trace')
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
