import { onTestFinished } from 'vitest';
import type { FailoverStream, Resolver } from '../../src/index.ts';
import { createAdapterStream } from '../../src/stream/failover-stream.ts';
import type { AdapterStreamOptions } from '../../src/stream/options.ts';
import { MessageCounter } from '../../src/wire/resp/message-counter.ts';

interface RawClient {
  readonly stream: FailoverStream;
  readonly pushes: string[];
  readonly send: (line: string) => Promise<string>;
  readonly all: (...lines: string[]) => Promise<string[]>;
}

/** A client that resolves each command to its raw reply, with `|` for CRLF. */
export function rawClient(source: Resolver, options: AdapterStreamOptions = {}): RawClient {
  const stream = createAdapterStream(source, options);
  const counter = new MessageCounter();
  const waiting: ((reply: string) => void)[] = [];
  const pushes: string[] = [];
  let message = '';
  stream.on('data', (chunk: Buffer) => {
    for (let at = 0; at < chunk.length;) {
      message += chunk.toString('latin1', at, (at = counter.readOne(chunk, at)));
      if (!counter.isBetween) continue;
      const text = message.trim().replaceAll('\r\n', '|');
      if (text.startsWith('>')) pushes.push(text);
      else waiting.shift()?.(text);
      message = '';
    }
  });
  stream.on('error', () => {}).on('close', () => waiting.splice(0).forEach((resolve) => resolve('closed')));
  onTestFinished(() => void stream.destroy());
  const send = (line: string): Promise<string> => {
    stream.write(`${line}\r\n`);
    return new Promise((resolve) => waiting.push(resolve));
  };
  return { stream, pushes, send, all: (...lines: string[]) => Promise.all(lines.map(send)) };
}
