import { startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { contestant, contestants } from '../contestants/index.ts';
import { count } from '../program/numbers.ts';
import { listOption, read, wholeNumber } from '../program/options.ts';
import { type Burden, type BusyOutcome, failOverUnder } from './burdens.ts';

const burdens: Readonly<Record<string, Burden>> = {
  500: { inFlight: 500, turnMs: 0 },
  5000: { inFlight: 5000, turnMs: 0 },
  50_000: { inFlight: 50_000, turnMs: 0 },
  '10ms': { inFlight: 50, turnMs: 10 },
  '100ms': { inFlight: 50, turnMs: 100 },
};
const clients = contestants
  .filter(({ name, kind, startProxy }) => kind !== 'plain' && !startProxy && !name.includes('cache'))
  .map(({ name }) => name);
const usual = ['switchmaster-ioredis6', 'switchmaster-node-redis6-default'];

const options = read(
  new Command('chaos busy')
    .description('What planned failovers cost a busy process.')
    .addOption(listOption('--client <names>', 'which clients', clients).default(usual))
    .addOption(
      listOption('--burden <names>', 'writes in flight, or the length of each turn', Object.keys(burdens)),
    )
    .option('--failovers <number>', 'how many for each client and burden', wholeNumber(1, 1000), 30),
).opts<{ client: readonly string[]; burden?: readonly string[]; failovers: number }>();

/** How many masters share their sentinels. Each fails over once. */
const atOnce = 5;

for (const [title, burden] of Object.entries(burdens)) {
  if (options.burden?.includes(title) === false) continue;
  for (const client of options.client) {
    const outcomes = await play(client, burden);
    process.stdout.write(`${client}, ${title}: ${lineOf(outcomes)}\n`);
    if (outcomes.some(({ lost, failed }) => lost + failed > 0)) process.exitCode = 1;
  }
}

async function play(client: string, burden: Burden): Promise<readonly BusyOutcome[]> {
  const outcomes: BusyOutcome[] = [];
  for (let left = options.failovers; left > 0; left -= atOnce) {
    const names = Array.from({ length: Math.min(atOnce, left) }, (_, n) => `master${n}`);
    await using cluster = await startCluster({ names, replicas: 1, downAfterMs: 5000 });
    for (const name of names) outcomes.push(await failOverUnder(cluster, name, contestant(client), burden));
  }
  return outcomes;
}

function lineOf(outcomes: readonly BusyOutcome[]): string {
  const sum = (what: keyof BusyOutcome): string => count(outcomes.reduce((all, one) => all + one[what], 0));
  const losing = outcomes.filter(({ lost }) => lost > 0).length;
  const longestMs = count(Math.max(...outcomes.map(({ longestTurnMs }) => longestTurnMs)));
  const writes = `${sum('acked')} acknowledged, ${sum('lost')} lost in ${losing}, ${sum('failed')} failed`;
  return `${outcomes.length} failovers, ${writes}; the longest turn ${longestMs} ms`;
}
