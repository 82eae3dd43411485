import { Command, InvalidArgumentError } from 'commander';
import type { ExampleOptions } from './example.ts';

const command = new Command('example')
  .usage('[options]')
  .description('Runs a NestJS application on a Redis Sentinel cluster, with a web page for injecting faults.')
  .option('--host <address>', 'address to listen on', '127.0.0.1')
  .option('--port <number>', 'port to listen on; 0 picks a free port', integerParser(0, 65_535), 3000)
  .option('--replicas <number>', 'number of replicas', integerParser(1, 8), 2)
  .option('--rate <number>', 'operations per second for each client', integerParser(1, 1000), 100)
  .option('--no-baselines', 'start only the clients that use switchmaster')
  .option('--json', 'print the URL and the process ID as JSON')
  .configureHelp({ helpWidth: 80 })
  .allowExcessArguments(false)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
const { json, ...options } = command.parse().opts<ExampleOptions & { readonly json?: boolean }>();

try {
  // Imported late, so that an invalid option is reported without waiting for Nest to load.
  const { startExample } = await import('./example.ts');
  const { url } = await startExample(options);
  process.stdout.write(json ? `${JSON.stringify({ url, pid: process.pid })}\n` : `Open ${url}\n`);
} catch (error) {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}

function integerParser(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
  };
}
