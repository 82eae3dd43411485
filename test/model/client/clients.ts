import type { Duplex } from 'node:stream';
import type { CallFailure, NodeAddress, Resolver } from '../../../packages/core/src/index.ts';
import type { ClientProcess } from './client-process.ts';
import { core } from './load-core.ts';
import { encode } from '../base/resp.ts';

/* The clients that the guarantee names. They use core's public API. */

export interface ClientSetup {
  /** `durable` is a stream with `durable: { replicas: 'all' }`. */
  readonly client: 'stream' | 'durable' | 'factory' | 'follow';
  /** Of `durable`. Default: 10,000. */
  readonly timeoutMs?: number | 'none';
  /** Whether a write in doubt is resent. */
  readonly resends: boolean;
  /** Whether a stream reconnects by itself. Otherwise the application opens a new one. */
  readonly reconnects: boolean;
  /** Whether an old socket is closed with `end()`, so that its late replies arrive. */
  readonly endsSockets?: boolean;
  /** Whether a stream reads a large value behind each write. */
  readonly readsLargeValues?: boolean;
}

export interface Environment {
  readonly resolver: Resolver;
  readonly process: ClientProcess;
  /** Opens a plain socket, as a library without failover does. */
  readonly dial: (address: NodeAddress) => Duplex;
}

/** Sends a command, and resolves with the reply line. An error begins with `-`. */
export type Send = (...command: string[]) => Promise<string>;

const closedReply = '-CLOSED';

export function createClient(setup: ClientSetup, environment: Environment): Send {
  if (setup.client === 'factory') return factoryClient(setup, environment);
  return setup.client === 'follow' ? followingClient(setup, environment) : streamClient(setup, environment);
}

/** The smallest Redis client: it matches reply lines to commands. */
function clientOn(socket: Duplex, readsLargeValues = false): Send {
  const pending: ((line: string) => void)[] = [];
  let rest = '';
  socket.on('data', (chunk: Buffer) => {
    const lines = (rest + chunk.toString('latin1')).split('\r\n');
    rest = lines.pop() ?? '';
    for (const line of lines) (pending.shift() as (line: string) => void)(line);
  });
  socket
    .on('error', () => {})
    .on('close', () => pending.splice(0).forEach((resolve) => resolve(closedReply)));
  socket.resume();
  const send: Send = (...command) => {
    if (!socket.writable) return Promise.resolve(closedReply);
    socket.write(encode(command));
    return new Promise((resolve) => pending.push(resolve));
  };
  return (...command) => {
    const reply = send(...command);
    if (readsLargeValues) void send('GET', 'large');
    return reply;
  };
}

function streamClient(setup: ClientSetup, { resolver }: Environment): Send {
  const { client, resends, reconnects, readsLargeValues, timeoutMs = 10_000 } = setup;
  const open = (): readonly [Duplex, Send] => {
    const stream = core.createFailoverStream(resolver, {
      inFlight: resends ? 'resend' : 'reject',
      reconnect: reconnects,
      durable:
        client === 'durable' ? { replicas: 'all', ...(timeoutMs !== 'none' && { timeoutMs }) } : undefined,
      // Only adapters can set this.
      ...(timeoutMs === 'none' && { waitsWithoutLimit: true }),
    });
    return [stream, clientOn(stream, readsLargeValues)];
  };
  let [stream, send] = open();
  return (...command) => {
    if (!stream.writable) [stream, send] = open();
    return send(...command);
  };
}

const failures: Readonly<Record<string, CallFailure>> = {
  '-READONLY': 'refused',
  '-NOREPLICAS': 'lacks-replicas',
  [closedReply]: 'lost',
};

const codeOf = (line: string): string => line.split(' ')[0] ?? '';

function factoryClient({ resends, endsSockets }: ClientSetup, { resolver, dial }: Environment): Send {
  const factory = core.createClientFactory(resolver, {
    create: async (address) => {
      const socket = dial(address);
      await new Promise((resolve, reject) => {
        socket.once('connect', resolve).once('error', () => reject(new Error(closedReply)));
      });
      return { socket, send: clientOn(socket) };
    },
    close: ({ socket }) => (endsSockets ? socket.end() : socket.destroy()),
    classifyError: (error) => failures[codeOf((error as Error).message)],
  });
  const call = async (send: Send, command: readonly string[]): Promise<string> => {
    const line = await send(...command);
    if (line.startsWith('-')) throw new Error(line);
    return line;
  };
  return (...command) =>
    factory
      .run(({ send }) => call(send, command), { repeat: resends ? 'lost' : 'refused' })
      .catch((error: unknown) => {
        const { code, message } = error as NodeJS.ErrnoException;
        return code ? `-${code} ${message}` : message;
      });
}

/** A client as core's README describes it in "Follow a failover yourself". */
function followingClient({ resends, endsSockets }: ClientSetup, { resolver, process }: Environment): Send {
  const queue: (() => void)[] = [];
  let current: { readonly socket: Duplex; readonly address: NodeAddress; readonly send: Send } | undefined;
  let isHeld = false;
  let attempts = 0;
  const flush = (): void => queue.splice(0).forEach((resume) => resume());
  const connect = async (): Promise<void> => {
    const attempt = ++attempts;
    current?.socket[endsSockets ? 'end' : 'destroy']();
    current = undefined;
    const socket = await resolver.connect().catch(() => undefined);
    if (attempt !== attempts) return void socket?.destroy();
    if (socket === undefined)
      return void process.startTimer(() => attempt === attempts && void connect(), 100);
    const address = core.addressOf(socket) as NodeAddress;
    current = { socket, address, send: clientOn(socket) };
    socket.on('close', () => attempt === attempts && suspect(address));
    flush();
  };
  const suspect = (address: NodeAddress): void => {
    resolver.suspect(address);
    void connect();
  };
  const resume = (): void => {
    isHeld = false;
    flush();
  };
  resolver.follow({
    hold: () => (isHeld = true),
    release: resume,
    move: () => {
      void connect();
      resume();
    },
  });
  void connect();
  return async (...command) => {
    for (;;) {
      core.applyDueHolds();
      const used = isHeld ? undefined : current;
      if (used === undefined) {
        await new Promise<void>((resolve) => queue.push(resolve));
        continue;
      }
      const line = await used.send(...command);
      const failure = failures[codeOf(line)];
      if (failure === 'lacks-replicas') return line;
      if (failure === undefined && (await core.confirmWrite(resolver, used.address))) return line;
      if (failure !== undefined && used === current) suspect(used.address);
      if (failure !== 'refused' && !resends) return '-IN_DOUBT';
    }
  };
}
