import { checkServerIdentity, type DetailedPeerCertificate } from 'node:tls';
import { type Member, query } from '../servers/member.ts';
import type { Certificate, ConnectionFailure } from './snapshot.ts';
import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import { toConnectionFailure } from './connection-failure.ts';

type Command = readonly [string, ...(string | number)[]];

/** A server that replies with one of these codes rejects every other command too. */
const blockingCodes = new Set(['NOAUTH', 'DENIED', 'BUSY']);

/** Sends commands to one server, and records the failures. */
export class QueryRunner {
  /** Why the server cannot be queried. */
  failure: ConnectionFailure | undefined;
  /** Commands that failed with `NOPERM`. */
  readonly deniedCommands: string[] = [];
  readonly #member: Member;

  constructor(member: Member) {
    this.#member = member;
    if (!member.connection) this.failure = toConnectionFailure(member.error);
  }

  /** Pipelines the commands. Returns no replies if the connection breaks or the server rejects all commands. */
  async run(commands: readonly Command[]): Promise<Reply[]> {
    const { connection } = this.#member;
    if (!connection || this.failure) return [];
    try {
      const replies = await Promise.all(commands.map((command) => query(connection, ...command)));
      const blockingError = replies.find(blocksAllCommands);
      if (blockingError) throw blockingError;
      replies.forEach((reply, i) => {
        if (reply instanceof ReplyError && reply.code === 'NOPERM')
          this.deniedCommands.push(commandName(commands[i] ?? ['']));
      });
      return replies;
    } catch (error) {
      this.failure = toConnectionFailure(error);
      return [];
    }
  }
}

function blocksAllCommands(reply: Reply): reply is ReplyError {
  return reply instanceof ReplyError && blockingCodes.has(reply.code);
}

const withSubcommand = new Set(['SENTINEL', 'CONFIG', 'ACL', 'CLIENT']);

function commandName([name, second]: Command): string {
  return withSubcommand.has(name) ? `${name} ${second}` : name;
}

/** Checks the certificate against the announced address, as clients do, even if `--node-servername` is set. */
export function certificateOf({ address, connection }: Member): Certificate | undefined {
  const certificate = connection?.certificate;
  if (!certificate?.valid_to) return undefined;
  // A root is its own issuer, so the set ends the loop.
  const chain = new Set<Partial<DetailedPeerCertificate>>([certificate]);
  for (const { issuerCertificate } of chain) if (issuerCertificate) chain.add(issuerCertificate);
  const validUntil = Math.min(
    ...[...chain].flatMap(({ valid_to }) => (valid_to ? Date.parse(valid_to) : [])),
  );
  return {
    validUntil,
    isLimitedByCa: validUntil < Date.parse(certificate.valid_to),
    mismatch: checkServerIdentity(address.host, certificate)?.message,
  };
}
