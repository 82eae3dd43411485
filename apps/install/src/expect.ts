import { withSentinels } from '@switchmaster/test-support/examples';
import type { Cluster } from '@switchmaster/testing';
import { transform } from 'esbuild';
import type { Folder } from './folder.ts';
import type { Guide } from './pages.ts';

/** Runs each example of a guide as its first line says, and expects the output that its comments state. */
export async function expectExamples(folder: Folder, { examples }: Guide, cluster: Cluster): Promise<void> {
  const master = await cluster.master();
  for (const { code, expectedOutput } of examples) {
    await master.command('FLUSHALL');
    const here = withSentinels(code, cluster.sentinels).replace('listen: 6379', 'listen: 0');
    const output = code.includes('@nestjs/')
      ? await folder.play('main.js', await asClassicNest(here))
      : await folder.play(/^\/\/ Run: node (\S+)/.exec(code)?.[1] ?? 'app.mjs', here);
    for (const line of expectedOutput) expectLine(output, line);
  }
}

/** Nest's classic setting is CommonJS, which has no top-level `await`. */
async function asClassicNest(source: string): Promise<string> {
  const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } };
  return (await transform(source, { loader: 'ts', format: 'cjs', tsconfigRaw })).code;
}

export function expectLine(output: string, text: string): void {
  if (!output.includes(text)) throw new Error(`no ${JSON.stringify(text)} in\n${output}`);
}
