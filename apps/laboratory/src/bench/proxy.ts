import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { type Address, startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { contestant } from '../contestants/index.ts';
import { startHaproxy, startOurProxy } from '../contestants/proxies.ts';
import { median } from '../program/numbers.ts';
import { read, wholeNumber } from '../program/options.ts';
import { colorsOf } from '../program/terminal.ts';
import { scenarioNamed } from '../trial/scenarios.ts';
import { measureFault } from './faults.ts';
import { renderScenario } from './results.ts';

const clients = 50;
/** The key is the number of commands in flight on each connection. */
const requests = { 1: 100_000, 16: 300_000 } as const;
/** Linux counts processor time in ticks of this length. */
const tickMs = 10;

const command = new Command('bench proxy')
  .description('Our proxy and HAProxy side by side: a planned failover, a crash, and load.')
  .option('--rounds <number>', 'how often each is measured', wholeNumber(1, 100), 3);
const { rounds } = read(command).opts<{ rounds: number }>();

const both = [contestant('switchmaster-proxy'), contestant('haproxy')];
for (const id of ['S3', 'S1']) {
  const result = await measureFault(scenarioNamed(id), both, { mode: 'pipelined', runs: rounds, busy: true });
  process.stdout.write(`${renderScenario(result, colorsOf(process.stdout))}\n\n`);
}

await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
await using ours = await startOurProxy(cluster);
await using theirs = await startHaproxy(cluster);
const master = await cluster.master();
const ways = { server: { address: master, pid: master.pid }, switchmaster: ours, haproxy: theirs };
for (const pipeline of [1, 16] as const) {
  const runs: (Figures & { readonly name: string })[] = [];
  // The ways take turns, so that other work on the machine slows all of them. In round 0, Node.js compiles.
  for (let round = 0; round <= rounds; round++)
    for (const [name, { address, pid }] of Object.entries(ways)) {
      const figures = await benchmark(address, pid, pipeline);
      if (round > 0) runs.push({ name, ...figures });
    }
  for (const name of Object.keys(ways)) {
    const of = (key: keyof Figures): string =>
      median(runs.filter((run) => run.name === name).map((run) => run[key])).toFixed(
        key === 'perSecond' ? 0 : 1,
      );
    process.stdout.write(
      `-P ${pipeline} ${name}: ${of('perSecond')} SET a second, p99 ${of('p99Ms')} ms, ${of('cpuUs')} µs of its processor time each\n`,
    );
  }
}

interface Figures {
  readonly perSecond: number;
  readonly p99Ms: number;
  readonly cpuUs: number;
}

async function benchmark(
  { host, port }: Address,
  pid: number | undefined,
  pipeline: keyof typeof requests,
): Promise<Figures> {
  const count = requests[pipeline];
  const flags = { h: host, p: port, c: clients, n: count, P: pipeline, t: 'set', r: 100_000 };
  const args = Object.entries(flags).flatMap(([flag, value]) => [`-${flag}`, `${value}`]);
  const before = await cpuMs(pid);
  const { stdout } = await promisify(execFile)('redis-benchmark', [...args, '--csv']);
  const cpuUs = ((await cpuMs(pid)) - before) * (1000 / count);
  const [heads = [], values = []] = stdout
    .replaceAll('"', '')
    .trim()
    .split('\n')
    .slice(-2)
    .map((line) => line.split(','));
  const value = (head: string): number => Number(values[heads.indexOf(head)]);
  return { perSecond: value('rps'), p99Ms: value('p99_latency_ms'), cpuUs };
}

async function cpuMs(pid = 0): Promise<number> {
  const stat = await readFile(`/proc/${pid || 'self'}/stat`, 'utf8');
  // The name of the program stands in brackets, and may contain spaces and brackets.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * tickMs;
}
