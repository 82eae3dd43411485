// Entry point of `pnpm demo`, `pnpm bench` and `pnpm chaos`. Each subcommand parses its own options.

const commands: Readonly<Record<string, () => Promise<unknown>>> = {
  demo: () => import('./demo/main.ts'),
  bench: () => import('./benchmark/main.ts'),
  chaos: () => import('./chaos/main.ts'),
  'chaos busy': () => import('./chaos/busy.ts'),
  'chaos lossless': () => import('./chaos/lossless.ts'),
  'chaos planned': () => import('./chaos/planned.ts'),
  'chaos kubernetes': () => import('./chaos/kubernetes.ts'),
  'chaos durable': () => import('./chaos/durable.ts'),
  'chaos guard': () => import('./chaos/guard.ts'),
  'chaos differential': () => import('./chaos/differential.ts'),
};

const [command = '', subcommand = ''] = process.argv.slice(2);
const name = `${command} ${subcommand}` in commands ? `${command} ${subcommand}` : command;
process.argv.splice(2, name.split(' ').length);
try {
  await commands[name]?.();
} catch (error) {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}
