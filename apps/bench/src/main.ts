// Entry point of `pnpm demo`, `pnpm bench` and `pnpm chaos`. Each subcommand parses its own options.

const commands: Readonly<Record<string, () => Promise<unknown>>> = {
  demo: () => import('./demo/main.ts'),
  bench: () => import('./benchmark/main.ts'),
  chaos: () => import('./chaos/main.ts'),
  'chaos planned': () => import('./chaos/planned.ts'),
  'chaos kubernetes': () => import('./chaos/kubernetes.ts'),
  'chaos guard': () => import('./chaos/guard.ts'),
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
