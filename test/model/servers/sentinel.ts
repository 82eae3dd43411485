import type { ListedReplica, Vote } from '../../../packages/core/src/guard/queries.ts';
import type { Deployment } from './deployment.ts';
import { Failover, selectReplica } from './failover.ts';
import { affecting } from '../base/fault-log.ts';
import type { Random } from '@switchmaster/test-support/random';
import { nodePort } from './redis-node.ts';
import { encodePush } from '../base/resp.ts';
import { replyOfSentinel } from './sentinel-replies.ts';
import { Server, type Connection } from './server.ts';
import { MonitoredNode } from './monitored-node.ts';

export const masterName = 'mymaster';
export const sentinelPort = 26379;

/** What a sentinel keeps in its configuration file. */
interface Configuration {
  readonly master: string;
  readonly configEpoch: number;
  readonly currentEpoch: number;
  readonly vote: Vote | undefined;
  readonly nodes: readonly string[];
  readonly peers: readonly string[];
}

/** Another sentinel, and its last reply to `IS-MASTER-DOWN-BY-ADDR`. */
interface Peer {
  down: boolean;
  vote: Vote | undefined;
  answeredAt: number;
  /** When it last replied to a ping. */
  seenAt: number;
}

interface Hello {
  readonly from: string;
  readonly currentEpoch: number;
  readonly master: string;
  readonly configEpoch: number;
}

/** Simulates `sentinel.c`: pings, `INFO`, votes and hello messages. Its failovers are in `failover.ts`. */
export class Sentinel extends Server {
  master = 'A';
  configEpoch: number = this.world.setup.configEpoch ?? 1;
  currentEpoch = 1;
  vote: Vote | undefined;
  override failover: Failover | undefined = undefined;
  /** When the sentinel last began a failover or voted for another leader. Both delay its next failover. */
  triedAt: number = -Infinity;
  /** The rate of the timer, which is random for each tick. */
  hz = 10;
  #odown = false;
  #askedAt = 0;
  readonly #random: Random = this.world.random.fork();
  #helloAt = -this.#random.between(0, this.world.timings.helloMs);
  #tickedAt = 0;
  #tiltUntil = 0;
  readonly nodes: Map<string, MonitoredNode> = new Map<string, MonitoredNode>();
  readonly peers: Map<string, Peer> = new Map<string, Peer>();
  readonly #files: Configuration[] = [];

  constructor(world: Deployment, name: string, host?: string) {
    super(world, name, sentinelPort, host);
    this.#tickAfter(this.#random.between(0, 100));
  }

  protected execute(connection: Connection, command: readonly string[]): string {
    return replyOfSentinel(this, connection, command);
  }

  override reaches(other: Server): boolean {
    return other !== this.world.backup && super.reaches(other);
  }

  get isTilted(): boolean {
    return this.now < this.#tiltUntil;
  }

  get watchedMaster(): MonitoredNode {
    return this.watch(this.master);
  }

  /** `GET-MASTER-ADDR-BY-NAME`: the leader names the promoted replica as soon as it knows of the promotion. */
  get namedMaster(): string {
    return this.failover?.isPromoted ? this.failover.candidate : this.master;
  }

  watch(name: string): MonitoredNode {
    const monitored = this.nodes.get(name) ?? new MonitoredNode(this, this.world.node(name));
    this.nodes.set(name, monitored);
    return monitored;
  }

  replicas(): ListedReplica[] {
    return [...this.nodes.values()]
      .filter(({ node }) => node.name !== this.master)
      .map((one) => one.listed());
  }

  know(nodes: readonly string[], peers: readonly string[]): void {
    for (const node of nodes) this.watch(node);
    for (const peer of peers) if (peer !== this.name) this.#addPeer(peer);
    this.save();
  }

  /** A sentinel writes each change to its file before it acts. */
  save(): void {
    const { namedMaster: master, configEpoch, currentEpoch, vote } = this;
    const [nodes, peers] = [[...this.nodes.keys()], [...this.peers.keys()]];
    this.#files.push({ master, configEpoch, currentEpoch, vote, nodes, peers });
  }

  /** Publishes an event about the master or a replica. */
  announce(channel: string, node: string = this.master, detail = ''): void {
    const subject = node === this.master ? 'master' : `slave ${node}:${nodePort} ${node} ${nodePort} @`;
    this.#publish(channel, `${subject} ${masterName} ${this.master} ${nodePort}${detail}`);
  }

  #publish(channel: string, payload: string): void {
    this.world.trace?.log(this.name, `${channel} ${payload}`);
    for (const { channels, isResp3, send } of this.connections)
      if (channels?.includes(channel))
        send(encodePush(['message', channel, payload], isResp3), this.failover);
    this.world.onEvent(this, channel);
  }

  override crash(): void {
    super.crash();
    this.failover = undefined;
  }

  /** An `ageOfFile` above 0 takes the configuration from a backup. */
  restart(ageOfFile = 0): void {
    if (this.state !== 'down') return;
    const file = this.#files[Math.max(0, this.#files.length - 1 - ageOfFile)];
    if (file === undefined) return;
    Object.assign(this, { master: file.master, configEpoch: file.configEpoch, vote: file.vote });
    Object.assign(this, { currentEpoch: file.currentEpoch, triedAt: -Infinity });
    this.enter('up');
    this.#odown = false;
    this.#tickedAt = this.now;
    this.nodes.clear();
    this.peers.clear();
    this.know(file.nodes, file.peers);
  }

  /** `SENTINEL RESET`. With `to`: `REMOVE` and `MONITOR`, which start at config epoch 0. */
  reset(to: string | undefined): void {
    if (this.state !== 'up') return;
    if (this.failover) this.world.network.faults.note(affecting(this.name));
    this.peers.clear();
    this.vote = undefined;
    if (to !== undefined) {
      this.configEpoch = 0;
      this.world.setUpAgainAt.push(this.now);
    }
    this.#monitor(to ?? this.master, []);
    this.announce(to === undefined ? '+reset-master' : '+monitor');
  }

  /** `SENTINEL FAILOVER`, which needs no election. */
  forceFailover(): void {
    if (this.state === 'up' && !this.failover && selectReplica(this)) this.#startFailover(true);
  }

  #tickAfter(delayMs: number): void {
    this.world.clock.after(delayMs, () => {
      if (this.state === 'up') this.#tick();
      this.hz = 10 + Math.floor(this.#random.fraction() * 10);
      this.#tickAfter(Math.floor(1000 / this.hz) + 0.1 + this.#random.fraction());
    });
  }

  #tick(): void {
    const { tiltAfterMs, tiltMs, helloMs } = this.world.timings;
    if (this.now - this.#tickedAt > tiltAfterMs) this.#tiltUntil = this.now + tiltMs;
    this.#tickedAt = this.now;
    const master = this.watchedMaster;
    master.poll(false);
    if (this.now - this.#helloAt >= helloMs) this.#sayHello();
    if (!this.isTilted) this.#updateMasterState(master.isDown);
    if (!this.isTilted) this.failover?.advance();
    if (master !== this.watchedMaster) return;
    for (const one of this.nodes.values())
      if (one !== master) one.poll(this.#odown || this.failover !== undefined);
    for (const [name, peer] of this.peers) {
      const other = this.world.sentinel(name);
      if (other.state === 'up' && this.reaches(other)) peer.seenAt = this.now;
    }
  }

  #send(to: Sentinel, read: () => void): void {
    this.world.network.send(this.name, to.name, () => to.receive(read));
  }

  /** Sends a hello message at the next tick. */
  forceHello(): void {
    this.#helloAt = -Infinity;
  }

  #sayHello(): void {
    this.#helloAt = this.now;
    const { name, currentEpoch, namedMaster, configEpoch } = this;
    const hello: Hello = { from: name, currentEpoch, master: namedMaster, configEpoch };
    // Hello messages are published through the nodes, so they advance the offset of a master.
    const carriers = [...this.nodes.values()].filter(({ node }) => node.state === 'up' && this.reaches(node));
    for (const one of carriers) one.send(() => one.node.propagate(170));
    for (const other of this.world.sentinels) {
      if (other !== this && carriers.some(({ node }) => other.reaches(node)))
        this.#send(other, () => other.#receiveHello(hello));
    }
  }

  #receiveHello({ from, currentEpoch, master, configEpoch }: Hello): void {
    if (!this.peers.has(from)) {
      this.#addPeer(from);
      this.#publish(
        '+sentinel',
        `sentinel ${from} ${this.world.sentinel(from).address.host} ${sentinelPort} @ ${masterName} ${this.master} ${nodePort}`,
      );
    }
    this.currentEpoch = Math.max(this.currentEpoch, currentEpoch);
    if (configEpoch <= this.configEpoch) return;
    this.configEpoch = configEpoch;
    if (master === this.master) this.save();
    else this.switchTo(master);
  }

  switchTo(master: string): void {
    const from = this.master;
    this.#publish('+switch-master', `${masterName} ${from} ${nodePort} ${master} ${nodePort}`);
    this.#odown = false;
    this.triedAt = -Infinity;
    this.#monitor(master, [...this.nodes.keys()]);
    for (const name of this.nodes.keys()) if (name !== master) this.announce('+slave', name);
  }

  /** Forgets all about the nodes, except when the master's next `INFO` is due. */
  #monitor(master: string, replicas: readonly string[]): void {
    const previous = this.watchedMaster;
    this.master = master;
    this.failover = undefined;
    this.nodes.clear();
    this.watchedMaster.continueFrom(previous);
    this.know(replicas, []);
  }

  castVote({ id, epoch }: Vote): Vote | undefined {
    this.currentEpoch = Math.max(this.currentEpoch, epoch);
    if ((this.vote?.epoch ?? 0) < epoch && this.currentEpoch <= epoch) {
      this.vote = { id, epoch: this.currentEpoch };
      if (id !== this.name)
        this.triedAt = this.now + this.world.random.between(0, this.world.timings.desyncMs);
      this.save();
    }
    return this.vote;
  }

  /** `IS-MASTER-DOWN-BY-ADDR`, which during a failover also asks for a vote. */
  #askPeers(): void {
    this.#askedAt = this.now;
    const wanted = this.failover && { id: this.name, epoch: this.currentEpoch };
    const { master } = this;
    for (const [name, peer] of this.peers) {
      const other = this.world.sentinel(name);
      this.#send(other, () => {
        const down = master === other.master && other.watchedMaster.isDown && !other.isTilted;
        const vote = wanted && other.castVote(wanted);
        other.#send(this, () => Object.assign(peer, { down, vote: vote ?? peer.vote, answeredAt: this.now }));
      });
    }
  }

  #addPeer(name: string): void {
    this.peers.set(name, { down: false, vote: undefined, answeredAt: -Infinity, seenAt: this.now });
  }

  #updateMasterState(down: boolean): void {
    if (!down && !this.#odown) return;
    const { timings, quorum } = this.world;
    if (down && this.now - this.#askedAt >= timings.askMs) this.#askPeers();
    const agreeing = [...this.peers.values()].filter(
      (peer) => peer.down && this.now - peer.answeredAt <= 5 * timings.askMs,
    );
    const odown = down && agreeing.length + 1 >= quorum;
    if (odown !== this.#odown) {
      this.#odown = odown;
      const detail = odown ? ` #quorum ${agreeing.length + 1}/${quorum}` : '';
      this.announce(odown ? '+odown' : '-odown', this.master, detail);
    }
    const mayTry = this.now - this.triedAt >= 2 * timings.failoverTimeoutMs;
    if (odown && mayTry && this.failover === undefined) this.#startFailover(false);
  }

  #startFailover(forced: boolean): void {
    this.currentEpoch += 1;
    this.triedAt = this.now + this.world.random.between(0, this.world.timings.desyncMs);
    this.failover = new Failover(this, forced);
    this.world.failovers.push(this.failover);
    this.save();
    this.announce('+try-failover');
    if (this.watchedMaster.isDown) this.#askPeers();
  }
}
