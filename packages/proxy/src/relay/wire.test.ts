import { Duplex } from 'node:stream';
import type { Socket } from 'node:net';
import type { Follower, NodeAddress, Resolver } from '@switchmaster/core';
import { eventually } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { Scripts } from '../session/scripts.ts';
import { Session } from '../session/session.ts';
import { encode } from '../wire/command.ts';
import type { Door } from './door.ts';
import { noFigures } from './figures.ts';
import { Turnstile } from './turnstile.ts';
import { Wire } from './wire.ts';

const [A, B] = [1, 2].map((n) => ({ host: `10.0.0.${n}`, port: 6379 })) as [NodeAddress, NodeAddress];

/** A server that accepts the introduction, answers nothing else, and closes the connection when the proxy does. */
class Server extends Duplex {
  constructor() {
    super({ allowHalfOpen: false });
    Object.assign(this, { [Symbol.for('switchmaster.address')]: A });
  }

  override _read(): void {}

  override _write(_: Buffer, __: BufferEncoding, done: () => void): void {
    this.push(Buffer.from('+RESET\r\n'));
    done();
  }

  override _final(done: () => void): void {
    this.push(null);
    done();
  }
}

interface Case {
  readonly title: string;
  readonly asked?: readonly string[];
  readonly wasPlanned?: boolean;
  readonly happens: (follower: Follower | undefined, server: Server) => void;
  /** Whether another server takes over. */
  readonly isPlanned: boolean;
}

const cases: readonly Case[] = [
  {
    title: 'a planned failover',
    wasPlanned: true,
    happens: (client) => client?.move(B, 'promotion'),
    isPlanned: true,
  },
  { title: 'a failover after a crash', happens: (client) => client?.move(B, 'promotion'), isPlanned: false },
  { title: 'the end of the server', happens: (_, server) => server.destroy(), isPlanned: false },
  {
    title: 'a hold while the server waits with its answer',
    asked: ['BLPOP', 'list', '0'],
    happens: (client) => client?.hold('failover'),
    isPlanned: true,
  },
];

it.each(cases)('$title', async ({ asked, wasPlanned = false, happens, isPlanned }) => {
  const { server, session, followers, lost } = await opened(wasPlanned);
  const command = asked && encode(asked);
  if (command) session.ask(command, 0, command.length);
  happens(followers[0], server);
  await eventually(() => expect(lost).toEqual([isPlanned]));
});

it('leaves with the server what the client does not read', async () => {
  const { server, wire } = await opened(true);
  wire.pause();
  server.push(Buffer.from('+OK\r\n'));
  expect(server.readableLength).toBe(5);
  wire.resume();
  await eventually(() => expect(server.readableLength).toBe(0));
  wire.close();
});

interface Opened {
  readonly server: Server;
  readonly wire: Wire;
  readonly session: Session;
  readonly followers: readonly Follower[];
  /** Whether another server takes over, once the connection is lost. */
  readonly lost: readonly boolean[];
}

async function opened(wasPlanned: boolean): Promise<Opened> {
  const followers: Follower[] = [];
  const server = new Server();
  const resolver = {
    topology: { phase: 'following', master: A },
    follow: (follower: Follower) => {
      followers.push(follower);
      return () => {};
    },
    connect: () => Promise.resolve(server as unknown as Socket),
    suspect: () => {},
  } as unknown as Resolver;
  const limits = { lendCredentials: false, waitMs: 1000, maxHeldBytes: 1000 };
  const shared = { turnstile: new Turnstile(), scripts: new Scripts(), figures: noFigures() };
  const door: Door = { resolver, role: 'master', ...limits, ...shared, wasPlanned: () => wasPlanned };
  const session = new Session(false, door.scripts);
  const lost: boolean[] = [];
  const wire = new Wire(door, session, {
    hold: () => {},
    send: () => {},
    answer: () => {},
    refuse: () => {},
    lost: (_, how) => void lost.push(how),
  });
  await wire.open();
  await eventually(() => expect(wire.isOpen).toBe(true));
  return { server, wire, session, followers, lost };
}
