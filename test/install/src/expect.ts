import { stripVTControlCharacters } from 'node:util';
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
  { examples }: Pick<Guide, 'examples'>,
  cluster: Cluster,
): Promise<void> {
  for (const { code, expectedOutput } of examples) {
    for (const name of new Set(cluster.nodes.map((node) => node.name)))
      await (await cluster.master(name)).command('FLUSHALL');
    const program = withSentinels(code, cluster.sentinels).replace('listen: 6379', 'listen: 0');
    const output = await runProgram(project, program);
    expectWholeLines(output, expectedOutput);
  }
}

/** A program that states its file name runs unchanged. Others are TypeScript, and are compiled first. */
async function runProgram(project: TempProject, program: string): Promise<string> {
  const statedName = /^\/\/ Run: node (\S+)/.exec(program)?.[1];
  if (statedName) return await project.runFile(statedName, program);
  // CommonJS is the default of a Nest project. It does not allow top-level `await`.
  const isCommonJs = program.includes('@nestjs/') && !/^(const .* = )?await /m.test(program);
  const { code } = await transform(program, {
    loader: 'ts',
    format: isCommonJs ? 'cjs' : 'esm',
    target: 'node26',
    tsconfigRaw: { compilerOptions: { experimentalDecorators: true } },
  });
  return await project.runFile(isCommonJs ? 'main.cjs' : 'app.mjs', code);
}

/** Throws unless the output has these lines, in this order. It may have others between them. */
export function expectWholeLines(output: string, expected: readonly string[]): void {
  // With FORCE_COLOR, `console.log()` colors numbers and objects.
  const lines = stripVTControlCharacters(output).split('\n');
  let next = 0;
  for (const line of expected) {
    next = lines.indexOf(line, next) + 1;
    if (next === 0)
      throw new Error(`Expected the lines ${JSON.stringify(expected)} in this output:\n${output}`);
  }
}

export function expectLine(output: string, text: string): void {
  if (!output.includes(text)) throw new Error(`Expected ${JSON.stringify(text)} in this output:\n${output}`);
}
