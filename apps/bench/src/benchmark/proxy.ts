import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { type Address, startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { clientSpec } from '../clients/index.ts';
import { startHaproxy, startOurProxy } from '../clients/proxies.ts';
import { cpuMsOf } from '../util/cpu-time.ts';
import { median } from '../util/numbers.ts';
import { parseCommandLine, integerParser } from '../util/options.ts';
import { colorsOf } from '../util/terminal.ts';
import { scenarioNamed } from '../scenario/scenarios.ts';
import { measureFault } from './faults.ts';
import { renderScenario } from './results.ts';

const clients = 50;
/** Number of requests by pipeline depth. */
const requests = { 1: 100_000, 16: 300_000 } as const;

const command = new Command('bench proxy')
  .description(
    'Compares the switchmaster proxy with HAProxy in a planned failover, in a crash and under load.',
  )
  .option('--rounds <number>', 'rounds per measurement', integerParser(1, 100), 3);
const { rounds } = parseCommandLine(command).opts<{ rounds: number }>();

const both = [clientSpec('switchmaster-proxy'), clientSpec('haproxy')];
for (const id of ['S3', 'S1']) {
  const result = await measureFault(scenarioNamed(id), both, { mode: 'pipelined', runs: rounds, busy: true });
  process.stdout.write(`${renderScenario(result, colorsOf(process.stdout))}\n\n`);
}

await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
await using ours = await startOurProxy(cluster);
await using haproxy = await startHaproxy(cluster);
const master = await cluster.master();
const targets = { server: { address: master, pid: master.pid }, switchmaster: ours, haproxy };
for (const pipeline of [1, 16] as const) {
  const runs: (ProxyResult & { readonly name: string })[] = [];
  // Alternate between the targets, so that background load affects all equally. Round 0 is JIT warm-up.
  for (let round = 0; round <= rounds; round++)
    for (const [name, { address, pid = process.pid }] of Object.entries(targets)) {
      const result = await benchmark(address, pid, pipeline);
      if (round > 0) runs.push({ name, ...result });
    }
  for (const name of Object.keys(targets)) {
    const medianOf = (key: keyof ProxyResult): string =>
      median(runs.filter((run) => run.name === name).map((run) => run[key])).toFixed(
        key === 'perSecond' ? 0 : 1,
      );
    process.stdout.write(
      `-P ${pipeline} ${name}: ${medianOf('perSecond')} SET/s, p99 ${medianOf('p99Ms')} ms, ${medianOf('cpuUs')} µs CPU per command\n`,
    );
  }
}

interface ProxyResult {
  readonly perSecond: number;
  readonly p99Ms: number;
  readonly cpuUs: number;
}

async function benchmark(
  { host, port }: Address,
  pid: number,
  pipeline: keyof typeof requests,
): Promise<ProxyResult> {
  const count = requests[pipeline];
  const flags = { h: host, p: port, c: clients, n: count, P: pipeline, t: 'set', r: 100_000 };
  const args = Object.entries(flags).flatMap(([flag, value]) => [`-${flag}`, `${value}`]);
  const before = cpuMsOf(pid);
  const { stdout } = await promisify(execFile)('redis-benchmark', [...args, '--csv']);
  const cpuUs = (cpuMsOf(pid) - before) * (1000 / count);
  const [columns = [], values = []] = stdout
    .replaceAll('"', '')
    .trim()
    .split('\n')
    .slice(-2)
    .map((line) => line.split(','));
  const value = (column: string): number => Number(values[columns.indexOf(column)]);
  return { perSecond: value('rps'), p99Ms: value('p99_latency_ms'), cpuUs };
}
