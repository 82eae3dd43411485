import { runDifferential, formatReport, type DifferentialFault } from '@switchmaster/testing/differential';
import { Command } from 'commander';
import { harnesses as ofIoredis } from '../../../../packages/ioredis/test/differential.ts';
import { harnesses as ofNodeRedis } from '../../../../packages/node-redis/test/differential.ts';
import { harnesses as ofProxy } from '../../../../packages/proxy/test/differential.ts';
import { listOption, read, wholeNumber } from '../program/options.ts';

// GLIDE has no binary for some platforms.
const { harnesses: ofGlide } = await import('../../../../packages/valkey-glide/test/differential.ts').catch(
  () => ({
    harnesses: {},
  }),
);
const harnesses = { ...ofIoredis, ...ofNodeRedis, ...ofGlide, ...ofProxy };
const faults: readonly DifferentialFault[] = ['planned', 'crash', 'hang'];

const options = read(
  new Command('chaos twins')
    .description(
      'Random programs on a plain client and on ours, which fails over: each answer has to be the same.',
    )
    .addOption(listOption('--client <names>', 'which clients', Object.keys(harnesses)))
    .addOption(listOption('--fault <names>', 'which faults', faults).default(faults, 'all'))
    .option('--programs <number>', 'how many for each client and fault', wholeNumber(1), 1000)
    .option('--at-once <number>', 'how many programs meet one fault', wholeNumber(1), 60)
    .option('--seed <number>', 'which programs', wholeNumber(0), 1),
).opts<{ client?: string[]; fault: DifferentialFault[]; programs: number; atOnce: number; seed: number }>();

for (const [name, client] of Object.entries(harnesses)) {
  if (options.client && !options.client.includes(name)) continue;
  for (const fault of options.fault) {
    const verdict = await runDifferential({ ...options, concurrency: options.atOnce, client, fault });
    process.stdout.write(`${client.name}, ${fault}: ${formatReport(verdict)}\n`);
    if (verdict.failures.length > 0) process.exitCode = 1;
  }
}
