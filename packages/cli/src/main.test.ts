import { expect, it } from 'vitest';
import { aContext, runProgram } from '../test/program.ts';
import { createProgram } from './main.ts';

const commands = createProgram(aContext().context).commands.map((command) => command.name());

it.each(['', ...commands])('the help of "switchmaster %s" fits 80 columns', async (command) => {
  const { stdout } = await runProgram(['help', command].filter(Boolean));
  expect(stdout).toContain('Usage:');
  expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([]);
});
