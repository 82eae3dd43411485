import { Command } from 'commander';
import { integerParser, listOption, parseCommandLine } from '../util/options.ts';
import { type Claim, lossFaults, type LossOptions, runLossyFailovers } from './lossy-failovers.ts';
import { runSideBySide } from './side-by-side.ts';

const options = parseCommandLine(
  new Command('chaos lossless')
    .description(
      'Runs planned failovers with replication lag, broken replication links, unreachable or distant leaders, or without a hold, and compares `lossless` with the writes that are missing.',
    )
    .addOption(listOption('--fault <names>', 'faults to choose from', lossFaults).default(lossFaults, 'all'))
    .option('--failovers <number>', 'number of failovers', integerParser(1), 20)
    .option('--lag <ms>', 'replication lag of the fault "lag" (default: random)', integerParser(1, 5000))
    .option('--rate <number>', 'writes per second per client', integerParser(1, 5000), 200)
    .option('--seed <number>', 'seed of the first failover', integerParser(0), 1)
    .option('--clusters <number>', 'clusters to run in parallel', integerParser(1, 16), 4),
).opts<LossOptions & { failovers: number; seed: number; clusters: number }>();

const claims: Claim[] = [];
try {
  await runSideBySide(options, (seeds) =>
    runLossyFailovers(seeds, options, (round) => {
      claims.push(...round);
      process.stderr.write(`${formatRound(round)}\n`);
    }),
  );
} finally {
  for (const fault of options.fault) {
    for (const mayReadInfo of [true, false]) {
      const matching = claims.filter((one) => one.fault === fault && one.mayReadInfo === mayReadInfo);
      if (matching.length > 0)
        process.stdout.write(`${fault}${mayReadInfo ? '' : ', without INFO'}: ${formatTotals(matching)}\n`);
    }
  }
}
if (claims.some(isFalseClaim)) process.exitCode = 1;

function isFalseClaim({ lossless, lost }: Claim): boolean {
  return lossless && lost > 0;
}

function formatRound(round: readonly Claim[]): string {
  const results = round.map(({ lossless, lost }) => `${lossless} (${lost} lost)`).join(', ');
  return `${round.some(isFalseClaim) ? 'FAILED' : 'ok    '} seed ${round[0]?.seed}, ${round[0]?.fault}: ${results}`;
}

function formatTotals(all: readonly Claim[]): string {
  const intact = all.filter(({ lost }) => lost === 0);
  const meanLost = all.reduce((total, { lost }) => total + lost, 0) / all.length;
  return [
    `${all.length} moves, ${meanLost.toFixed(1)} writes lost per move`,
    `lossless in ${all.filter(isFalseClaim).length} of ${all.length - intact.length} with a loss`,
    `not lossless in ${intact.filter(({ lossless }) => !lossless).length} of ${intact.length} without`,
  ].join('; ');
}
