import { withSentinels } from '@switchmaster/test-support/examples';
import type { Cluster } from '@switchmaster/testing';
import { transform } from 'esbuild';
import type { TempProject } from './temp-project.ts';
import type { Guide } from './docs.ts';

/**
 * Runs a guide's examples and checks the output stated in their comments. A first line `// Run: node FILE`
 * sets the file name.
 */
export async function expectExamples(
  project: TempProject,
  { examples }: Guide,
  cluster: Cluster,
): Promise<void> {
  const master = await cluster.master();
  for (const { code, expectedOutput } of examples) {
    await master.command('FLUSHALL');
    const program = withSentinels(code, cluster.sentinels).replace('listen: 6379', 'listen: 0');
    const output = code.includes('@nestjs/')
      ? await project.runFile('main.js', await compileForNest(program))
      : await project.runFile(/^\/\/ Run: node (\S+)/.exec(code)?.[1] ?? 'app.mjs', program);
    for (const line of expectedOutput) expectLine(output, line);
  }
}

/** Compiles to CommonJS, the default of a Nest project, where top-level `await` is not allowed. */
async function compileForNest(source: string): Promise<string> {
  const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } };
  return (await transform(source, { loader: 'ts', format: 'cjs', tsconfigRaw })).code;
}

export function expectLine(output: string, text: string): void {
  if (!output.includes(text)) throw new Error(`Expected ${JSON.stringify(text)} in this output:\n${output}`);
}
