import { runDifferential, formatReport, type DifferentialFault } from '@switchmaster/testing/differential';
import { Command } from 'commander';
import { harnesses as ofIoredis } from '../../../../packages/ioredis/test/differential.ts';
import { harnesses as ofNodeRedis } from '../../../../packages/node-redis/test/differential.ts';
import { harnesses as ofProxy } from '../../../../packages/proxy/test/differential.ts';
import { listOption, parseCommandLine, integerParser } from '../util/options.ts';

// GLIDE has no binary for some platforms.
const { harnesses: ofGlide } = await import('../../../../packages/valkey-glide/test/differential.ts').catch(
  () => ({
    harnesses: {},
  }),
);
const harnesses = { ...ofIoredis, ...ofNodeRedis, ...ofGlide, ...ofProxy };
const faults: readonly DifferentialFault[] = ['planned', 'crash', 'hang'];

const options = parseCommandLine(
  new Command('chaos differential')
    .description(
      'Runs random command sequences on a plain client and on a switchmaster client that fails over, and compares the replies.',
    )
    .addOption(listOption('--client <names>', 'clients to test', Object.keys(harnesses)))
    .addOption(listOption('--fault <names>', 'faults to inject', faults).default(faults, 'all'))
    .option('--programs <number>', 'sequences per client and fault', integerParser(1), 1000)
    .option('--at-once <number>', 'sequences that run during each fault', integerParser(1), 60)
    .option('--seed <number>', 'seed for the sequences', integerParser(0), 1),
).opts<{ client?: string[]; fault: DifferentialFault[]; programs: number; atOnce: number; seed: number }>();

for (const [name, client] of Object.entries(harnesses)) {
  if (options.client && !options.client.includes(name)) continue;
  for (const fault of options.fault) {
    const result = await runDifferential({ ...options, concurrency: options.atOnce, client, fault });
    process.stdout.write(`${client.name}, ${fault}: ${formatReport(result)}\n`);
    if (result.failures.length > 0) process.exitCode = 1;
  }
}
