import { expect, it } from 'vitest';
import { runProgram } from './program.ts';

// The help is the manual of the flags, so a flag that disappears from it breaks users' scripts.
it('the help of each command is as recorded (update it with "pnpm test help -u")', async () => {
  const { stdout } = await runProgram(['--help']);
  const commands =
    stdout
      .split('Commands:')[1]
      ?.split('\n\n')[0]
      ?.match(/(?<=^ {2})(?!help)\w+/gm) ?? [];
  expect(commands).toContain('doctor');
  const texts = await Promise.all(commands.map(async (name) => (await runProgram([name, '--help'])).stdout));
  await expect(texts.join('\n')).toMatchFileSnapshot('help.txt');
});
