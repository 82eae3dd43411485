import { Command, InvalidArgumentError } from 'commander';
import type { ExampleOptions } from './example.ts';

const command = new Command('example')
  .usage('[options]')
  .description('A NestJS application on a Redis Sentinel cluster that you break by pressing buttons.')
  .option('--host <address>', 'the address of the page', '127.0.0.1')
  .option('--port <number>', 'the port of the page; 0 takes a free port', wholeNumber(0, 65_535), 3000)
  .option('--replicas <number>', 'how many replicas the master has', wholeNumber(1, 8), 2)
  .option('--rate <number>', 'operations of each lane per second', wholeNumber(1, 1000), 100)
  .option('--no-contrasts', "leave the clients' own Sentinel support off until it is switched on")
  .option('--json', 'print one JSON object with the URL, in place of a sentence')
  .allowExcessArguments(false)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
const { json, ...options } = command.parse().opts<ExampleOptions & { readonly json?: boolean }>();

try {
  // Loaded only now, so that a wrong option is reported at once.
  const { startExample } = await import('./example.ts');
  const { url } = await startExample(options);
  process.stdout.write(json ? `${JSON.stringify({ url, pid: process.pid })}\n` : `Open ${url}\n`);
} catch (error) {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}

function wholeNumber(from: number, to: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= from && value <= to) return value;
    throw new InvalidArgumentError(`Expected a whole number from ${from} to ${to}.`);
  };
}
