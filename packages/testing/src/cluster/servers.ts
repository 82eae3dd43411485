import { randomBytes, X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Address, formatAddress } from '../wire/address.ts';
import type { ResolvedOptions } from './cluster-options.ts';
import {
  type Credentials,
  type MonitoredGroup,
  nodeConfigFile,
  sentinelConfigFile,
  type TlsFiles,
} from './config-file.ts';
import { launcher } from '../process/launcher.ts';
import { ClusterNode, ClusterSentinel, type Member } from './member.ts';
import { type MemberAddresses, Network } from './network.ts';
import { Reservations } from '../process/ports.ts';
import { RedisProcess } from '../process/redis-process.ts';
import { isBefore7 } from '../process/server-binary.ts';
import { ReplyError } from '../wire/resp.ts';

/** Another process took a port between its selection and the server's start. */
export class PortTakenError extends Error {}

// The kit adds its own user to custom ACL lines, because they may disable the default user.
const administrator = 'switchmaster';

/** Creates the servers of one cluster in a temporary folder, and removes them again. */
export class Servers {
  readonly network: Network;
  readonly #options: ResolvedOptions;
  readonly #folder: string = mkdtempSync(join(tmpdir(), 'switchmaster-'));
  readonly #reservations: Reservations;
  readonly #members: Member[] = [];
  readonly #nodeAuth: Credentials | undefined;
  readonly #sentinelAuth: Credentials | undefined;
  readonly #tls: TlsFiles | undefined;
  /** Before Redis 7.0, outgoing connections use the listening address, so `bind-source-addr` is not needed. */
  readonly #needsSource: boolean;
  #closed = false;

  constructor(options: ResolvedOptions, reservations: Reservations = new Reservations()) {
    this.#reservations = reservations;
    this.#options = options;
    launcher().removeOnExit(this.#folder);
    this.network = new Network(this.#reservations, options);
    this.#nodeAuth = credentials(options.nodePassword, options.nodeUsers);
    this.#sentinelAuth = credentials(options.sentinelPassword, options.sentinelUsers);
    this.#needsSource = options.proxied && !isBefore7(options.server);
    this.#tls = options.tls && {
      key: this.#write('tls.key', options.tls.key),
      cert: this.#write('tls.crt', options.tls.cert),
      ca: this.#write('ca.crt', options.tls.ca),
    };
  }

  /** The folder with the configuration and log files. */
  get folder(): string {
    return this.#folder;
  }

  /** A node that is not started yet. */
  async node(name: string, replicaOf?: Address): Promise<ClusterNode> {
    const { nodePassword, nodeUsers, nodeConfig } = this.#options;
    const addresses = await this.network.allocate('node');
    const config = nodeConfigFile({
      ...addresses,
      source: this.#needsSource ? addresses.source : undefined,
      replicaOf,
      password: nodePassword,
      users: withAdministrator(nodeUsers, this.#nodeAuth),
      replication: this.#nodeAuth,
      tls: this.#tls,
      extra: nodeConfig,
    });
    return this.configuredNode(name, addresses, config);
  }

  /** A sentinel that is not started yet. */
  async sentinel(groups: readonly MonitoredGroup[], port?: number): Promise<ClusterSentinel> {
    const { sentinelPassword, sentinelUsers, sentinelConfig, downAfterMs, failoverTimeoutMs } = this.#options;
    const addresses = await this.network.allocate('sentinel', port);
    const id = randomBytes(20).toString('hex');
    const config = sentinelConfigFile({
      ...addresses,
      source: this.#needsSource ? addresses.source : undefined,
      id,
      groups,
      downAfterMs,
      failoverTimeoutMs,
      password: sentinelPassword,
      users: withAdministrator(sentinelUsers, this.#sentinelAuth),
      nodes: this.#nodeAuth,
      sentinels: this.#sentinelAuth,
      tls: this.#tls,
      extra: sentinelConfig,
    });
    return this.configuredSentinel(id, addresses, config);
  }

  /** A node with exactly this configuration file. It is not started yet. */
  configuredNode(name: string, addresses: MemberAddresses, config: string): ClusterNode {
    const process = this.#createProcess('node', addresses, config, []);
    return this.#register(
      new ClusterNode(name, { addresses, process, credentials: this.#nodeAuth, tls: this.#options.tls }),
    );
  }

  /** A sentinel with exactly this configuration file, which must set its `id`. It is not started yet. */
  configuredSentinel(id: string, addresses: MemberAddresses, config: string): ClusterSentinel {
    const process = this.#createProcess('sentinel', addresses, config, ['--sentinel']);
    return this.#register(
      new ClusterSentinel(id, {
        addresses,
        process,
        credentials: this.#sentinelAuth,
        tls: this.#options.tls,
      }),
    );
  }

  /** Starts a server and resolves when it responds. */
  async launch(member: Member): Promise<void> {
    await this.startAndPing(member);
    if (!(member instanceof ClusterSentinel)) return;
    await shortenTilt(member);
    const { tls } = this.#options;
    if (tls && !this.#members.every((one) => isValidFor(tls.cert, one.addresses.announce)))
      await verifyOnlyAuthority(member);
  }

  /** Like {@link launch}, but leaves a sentinel's timers as they are. */
  async startAndPing(member: Member): Promise<void> {
    if (this.#closed) throw new Error('The cluster is stopped.');
    await member.process.start();
    const deadline = performance.now() + this.#options.startTimeoutMs;
    for (;;) {
      const failure = await member.command('PING').then(
        () => undefined,
        (error: unknown) => error,
      );
      if (failure === undefined) return;
      if (member.state === 'stopped') throw startError(member, 'exited during startup', failure);
      const timedOut = performance.now() >= deadline;
      const denied = failure instanceof ReplyError && /^(NOAUTH|WRONGPASS|NOPERM)$/.test(failure.code);
      if (timedOut || denied) throw startError(member, 'did not respond to PING', failure);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }

  /** Kills every server, closes the proxies, removes the folder and releases the ports. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all(this.#members.map((member) => member.process.kill()));
    await this.network.close();
    rmSync(this.#folder, { recursive: true, force: true });
    this.#reservations.release();
  }

  #register<M extends Member>(member: M): M {
    this.#members.push(member);
    return member;
  }

  #createProcess(
    kind: string,
    addresses: MemberAddresses,
    config: string,
    args: readonly string[],
  ): RedisProcess {
    const file = `${kind}-${this.#members.length + 1}`;
    // Each server needs its own folder, because replicas write `dump.rdb` during a sync.
    const cwd = join(this.#folder, file);
    mkdirSync(cwd);
    return new RedisProcess({
      title: `${kind} ${formatAddress(addresses.announce)}`,
      command: this.#options.server,
      args: [this.#write(`${file}.conf`, config), ...args],
      cwd,
      logFile: join(this.#folder, `${file}.log`),
    });
  }

  #write(name: string, text: string): string {
    const path = join(this.#folder, name);
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  }
}

/**
 * A sentinel that was stopped for two seconds enters TILT mode and takes no part in failovers. Shortens that mode from
 * 30 s to one second.
 */
async function shortenTilt(sentinel: ClusterSentinel): Promise<void> {
  // Sentinels before Redis 7 have no such setting.
  await sentinel.command('SENTINEL', 'DEBUG', 'TILT-PERIOD', 1000).catch(() => {});
}

function isValidFor(pem: string, { host }: Address): boolean {
  const certificate = new X509Certificate(pem);
  return (isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) !== undefined;
}

/**
 * From Redis 8.12, sentinels reject a certificate that lacks the address of its server. The caller's certificate cannot
 * have the addresses of `addressing: 'hosts'`, which are chosen later.
 */
async function verifyOnlyAuthority(sentinel: ClusterSentinel): Promise<void> {
  // Other sentinels have no such setting.
  await sentinel.command('SENTINEL', 'CONFIG', 'SET', 'tls-verify-hostnames', 'no').catch(() => {});
}

function credentials(password: string | undefined, users: readonly string[]): Credentials | undefined {
  if (users.length > 0) return { username: administrator, password: randomBytes(16).toString('hex') };
  return password === undefined ? undefined : { username: undefined, password };
}

function withAdministrator(users: readonly string[], auth: Credentials | undefined): readonly string[] {
  if (users.length === 0 || !auth) return users;
  return [...users, `user ${administrator} on >${auth.password} ~* &* +@all`];
}

function startError(member: Member, what: string, cause: unknown): Error {
  const tail = member.process.logTail();
  const text = `The server for ${member.address} ${what}. Its log ends with:\n${tail}`;
  return /Address already in use/i.test(tail)
    ? new PortTakenError(text, { cause })
    : new Error(text, { cause });
}
