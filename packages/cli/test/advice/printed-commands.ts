import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, eventually, ReplyError } from '@switchmaster/testing';
import { expect } from 'vitest';

const step = /(?:run|then) (?:after ([\d.]+) s )?([A-Z]{4,}[^,]*?) at ((?:[\d.]+:\d+(?:, | and )?)+)/g;

/** Runs the commands in a sentence such as `run A at a:1 and b:2, then after 1 s B and C at c:3`. */
export async function runPrintedCommands(cluster: Cluster, text: string): Promise<void> {
  for (const [, seconds = 0, commands = '', at = ''] of text.matchAll(step)) {
    await sleep(1000 * Number(seconds));
    const addresses = at.split(/, | and /);
    for (const server of [...cluster.nodes, ...cluster.sentinelHandles]) {
      if (!addresses.includes(server.address)) continue;
      for (const command of commands.split(' and ')) {
        await server.command(...command.split(' ')).catch(async (error: unknown) => {
          if (error instanceof ReplyError || !command.startsWith('SHUTDOWN')) throw error;
          await eventually(() => expect(server.state).toBe('stopped'));
        });
      }
    }
  }
}
