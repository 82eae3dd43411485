// Generates the README's screenshots: watch during a real failover, and doctor on a misconfigured deployment.

import { mkdir, writeFile } from 'node:fs/promises';
import { Readable, Writable } from 'node:stream';
import { type Cluster, eventually, startCluster, until } from '@switchmaster/testing';
import { initialState } from '../src/terminal/context.ts';
import { run } from '../src/main.ts';
import { drawTerminal } from './terminal-picture.ts';

const folder = new URL('../docs/', import.meta.url);

await mkdir(folder, { recursive: true });
await using cluster = await startCluster({ addressing: 'hosts', nodeConfig: { appendonly: 'yes' } });
const known = exampleAddresses(cluster);

const failover = startProgram('watch', 140);
await until(() => failover.output.includes(cluster.nodes[0]?.address ?? ''));
await cluster.failover();
await until(() => failover.output.includes('demoted'), { timeoutMs: 30_000 });
const screen = failover.redraw();
await failover.end();
await draw('watch', screen);

await injectFaults(cluster);
const report = startProgram('doctor', 101);
await report.done;
await draw('doctor', report.output);

/** Sets a long failover-timeout and a replica-priority of 0, and stops a sentinel. */
async function injectFaults({ name, sentinels }: Cluster): Promise<void> {
  for (const i of sentinels.keys())
    await cluster.sentinelCommand(i, 'SENTINEL', 'SET', name, 'failover-timeout', 180_000);
  const [replica] = await cluster.replicas();
  await replica?.command('CONFIG', 'SET', 'replica-priority', 0);
  await cluster.stopSentinel(2);
  await eventually(async () => {
    const rows = JSON.stringify(await cluster.sentinelCommand(0, 'SENTINEL', 'SENTINELS', name));
    return rows.includes('s_down');
  });
}

interface Running {
  /** Its output so far. */
  output: string;
  done: Promise<unknown>;
  end(): Promise<unknown>;
  /** The whole screen. Normally only the lines that changed are written. */
  redraw(): string;
}

/** Runs one command on a fake terminal. */
function startProgram(command: string, columns: number): Running {
  const abort = new AbortController();
  const running: Running = {
    output: '',
    done: Promise.resolve(),
    end: () => {
      abort.abort();
      return running.done;
    },
    redraw: () => {
      running.output = '';
      stdout.emit('resize');
      return running.output;
    },
  };
  const write = (chunk: Buffer, _: unknown, done: () => void): void => {
    running.output += chunk.toString();
    done();
  };
  const stdout = Object.assign(new Writable({ write }), { isTTY: true, columns, rows: 31 });
  const { host, port } = cluster.sentinels[0] ?? { host: '', port: 0 };
  running.done = run([command, '--sentinel', `${host}:${port}`, '--name', cluster.name], {
    stdin: Readable.from([]),
    stdout,
    stderr: process.stderr,
    env: { TERM: 'xterm-256color' },
    signal: abort.signal,
    stdoutClosed: new AbortController().signal,
    ...initialState,
  });
  return running;
}

/** Maps the cluster's addresses to example addresses. */
function exampleAddresses({ nodes, sentinels }: Cluster): Map<string, string> {
  return new Map([
    // This label shares a column with the addresses.
    ['switchmaster', 'switchmaster'],
    ...nodes.map(({ address }, i) => [address, `10.0.0.${i + 1}:6379`] as const),
    ...sentinels.map(({ host, port }, i) => [`${host}:${port}`, `10.0.1.${i + 1}:26379`] as const),
  ]);
}

async function draw(command: string, output: string): Promise<void> {
  await writeFile(
    new URL(`${command}.svg`, folder),
    drawTerminal(`switchmaster ${command}`, withExampleAddresses(output)),
  );
}

/** Substitutes the example addresses, also in events (`host port`), and keeps columns aligned. */
function withExampleAddresses(text: string): string {
  const spare = Math.max(...[...known].map(([address, example]) => address.length - example.length));
  let result = text;
  for (const [address, example] of known) {
    const [pattern, both] = [address, address.replace(':', ' ')].map((one) => one.replaceAll('.', '\\.'));
    result = result
      .replaceAll(new RegExp(`${pattern}( {2,})?`, 'g'), (_, gap?: string) =>
        gap ? example.padEnd(address.length + gap.length - spare) : example,
      )
      .replaceAll(new RegExp(`${both}\\b`, 'g'), example.replace(':', ' '))
      .replaceAll(`-h ${address.replace(':', ' -p ')}`, `-h ${example.replace(':', ' -p ')}`);
  }
  return result;
}
