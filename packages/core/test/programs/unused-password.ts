// Connects twice with passwords that the servers do not require, and prints each process warning.
import { createResolver } from '../../src/index.ts';

process.on('warning', ({ message }) => process.stdout.write(`${message}\n`));

const passwords = { sentinel: { password: 'early' }, node: { password: 'early' } };
for (let times = 0; times < 2; times += 1) {
  const resolver = createResolver({ name: 'mymaster', sentinels: process.argv.slice(2), ...passwords });
  await resolver.master({ signal: AbortSignal.timeout(20_000) });
  await resolver.close();
}
