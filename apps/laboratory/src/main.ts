// pnpm demo, pnpm bench [proxy], pnpm chaos [busy | partition | durable | guard | twins]: finds the page, which reads its own options.

const pages: Readonly<Record<string, () => Promise<unknown>>> = {
  demo: () => import('./demo/main.ts'),
  bench: () => import('./bench/main.ts'),
  'bench proxy': () => import('./bench/proxy.ts'),
  chaos: () => import('./chaos/main.ts'),
  'chaos busy': () => import('./chaos/busy.ts'),
  'chaos partition': () => import('./chaos/partition.ts'),
  'chaos durable': () => import('./chaos/durable.ts'),
  'chaos guard': () => import('./chaos/guard.ts'),
  'chaos twins': () => import('./chaos/twins.ts'),
};

const [page = '', part = ''] = process.argv.slice(2);
const name = `${page} ${part}` in pages ? `${page} ${part}` : page;
process.argv.splice(2, name.split(' ').length);
try {
  await pages[name]?.();
} catch (error) {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}
