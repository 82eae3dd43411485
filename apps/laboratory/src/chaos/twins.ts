import { playTwins, reportOf, type TwinFault } from '@switchmaster/testing/twins';
import { Command } from 'commander';
import { twins as ofIoredis } from '../../../../packages/ioredis/test/twins.ts';
import { twins as ofNodeRedis } from '../../../../packages/node-redis/test/twins.ts';
import { twins as ofProxy } from '../../../../packages/proxy/test/twins.ts';
import { listOption, read, wholeNumber } from '../program/options.ts';

// GLIDE has no binary for some platforms.
const { twins: ofGlide } = await import('../../../../packages/valkey-glide/test/twins.ts').catch(() => ({
  twins: {},
}));
const twins = { ...ofIoredis, ...ofNodeRedis, ...ofGlide, ...ofProxy };
const faults: readonly TwinFault[] = ['planned', 'crash', 'hang'];

const options = read(
  new Command('chaos twins')
    .description(
      'Random programs on a plain client and on ours, which fails over: each answer has to be the same.',
    )
    .addOption(listOption('--client <names>', 'which clients', Object.keys(twins)))
    .addOption(listOption('--fault <names>', 'which faults', faults).default(faults, 'all'))
    .option('--programs <number>', 'how many for each client and fault', wholeNumber(1), 1000)
    .option('--at-once <number>', 'how many programs meet one fault', wholeNumber(1), 60)
    .option('--seed <number>', 'which programs', wholeNumber(0), 1),
).opts<{ client?: string[]; fault: TwinFault[]; programs: number; atOnce: number; seed: number }>();

for (const [name, client] of Object.entries(twins)) {
  if (options.client && !options.client.includes(name)) continue;
  for (const fault of options.fault) {
    const verdict = await playTwins({ ...options, client, fault });
    process.stdout.write(`${client.name}, ${fault}: ${reportOf(verdict)}\n`);
    if (verdict.findings.length > 0) process.exitCode = 1;
  }
}
