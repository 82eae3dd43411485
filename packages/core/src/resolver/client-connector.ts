import type { Socket } from 'node:net';
import { sameAddress, type NodeAddress } from '../address.ts';
import { ProviderCredentials } from '../auth/provider-credentials.ts';
import { now } from '../clock.ts';
import { busyMaster } from '../nodes/busy.ts';
import { ClientSockets, type SocketFilter, type StaleSocketReason } from '../nodes/client-sockets.ts';
import { connect, type DialRequest } from '../nodes/connect.ts';
import type { DialContext } from '../nodes/dial-context.ts';
import type { NodeEndpoint } from '../nodes/node.ts';
import { masterToSkip } from '../nodes/select-read-node.ts';
import { SpareConnections } from '../nodes/spare-connections.ts';
import type { ParsedResolverOptions } from '../options/deployment.ts';
import { readOnlyMaster } from '../topology/holds/few-replicas.ts';
import { fitnessOf } from '../topology/replicas/replica-fitness.ts';
import { readCandidates } from '../topology/replicas/replicas.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import { explain } from '../topology/reporting/diagnosis.ts';
import { dialTarget, noMasterError } from '../topology/reporting/dial-target.ts';
import { linkSignals } from '../waiters.ts';
import { SlowConnections } from '../wire/slow/slow-connections.ts';
import type { MasterMonitor } from './master-monitor.ts';
import type { MasterWaiters } from './master-waiters.ts';
import type { ConnectOptions } from './types.ts';
import { isWritable } from './writable-master.ts';

type Request = DialRequest & Pick<ConnectOptions, 'retrying'>;

/** Opens the sockets of one resolver's clients, and closes those that become stale. */
export class ClientConnector {
  readonly sockets: ClientSockets = new ClientSockets();
  readonly #monitor: MasterMonitor;
  readonly #options: ParsedResolverOptions;
  readonly #waiters: MasterWaiters;
  #spares: SpareConnections | undefined;
  #slowConnections: SlowConnections | undefined;

  constructor(monitor: MasterMonitor, options: ParsedResolverOptions, waiters: MasterWaiters) {
    this.#monitor = monitor;
    this.#options = options;
    this.#waiters = waiters;
  }

  async connect(request: Request, readOnly: boolean, signal: AbortSignal | undefined): Promise<Socket> {
    const { credentials } = this.#options.node;
    if (request.attempt && credentials instanceof ProviderCredentials)
      await this.#prefetch(credentials, signal);
    return connect(
      this.#dialContext(readOnly, request.role === 'replica', request.retrying),
      request,
      signal,
    );
  }

  /** Opens one connection to the next master for each socket to the current one. */
  openSpares(from: NodeAddress, to: NodeAddress): void {
    const count = this.sockets.to(from).length;
    if (count > 0) (this.#spares ??= new SpareConnections()).open(this.#dialContext(false, false), to, count);
  }

  discardAttempts(address: NodeAddress): void {
    this.#slowConnections?.discard(this.#monitor.nodes.endpoint(address).address);
  }

  closeStaleSockets(address: NodeAddress, reason: StaleSocketReason, filter?: SocketFilter): void {
    this.discardAttempts(address);
    if (reason === 'address-reused') this.sockets.destroyAll(address, filter);
    else this.sockets.destroyIdle(address, this.#options.commandTimeoutMs / 2, filter);
  }

  close(): void {
    this.sockets.close();
    this.#spares?.close();
  }

  /** Created for each `connect()` call. Keeping these closures would cost memory in every client's resolver. */
  #dialContext(readOnly: boolean, isReader: boolean, retrying?: AbortSignal): DialContext {
    const [monitor, waiters, { name }] = [this.#monitor, this.#waiters, this.#options];
    const forReads = (): NodeAddress | undefined => (readOnly ? readOnlyMaster(monitor.topology) : undefined);
    const usableMaster = (): NodeAddress | undefined => waiters.writableMaster() ?? forReads();
    const masterToDial = (): NodeAddress | undefined =>
      usableMaster() ??
      busyMaster(monitor.topology) ??
      (isReader ? masterToSkip(monitor.topology) : undefined);
    return {
      closing: waiters.closing,
      master: (signal) => waiters.wait(masterToDial, signal),
      busyMaster: () => busyMaster(monitor.topology),
      isUsable: (address) => {
        const master = forReads();
        return (
          !waiters.isClosed && (master ? sameAddress(master, address) : isWritable(monitor.topology, address))
        );
      },
      usableMaster,
      nodeToTry: () => dialTarget(monitor.topology, now()) ?? forReads(),
      noMasterError: () => noMasterError(name, monitor.topology),
      wait: (check, signal) => waiters.wait(check, signal),
      readCandidates: () => readCandidates(monitor.topology),
      fitnessOf: ({ address, role }) => fitnessOf(monitor.topology, address, role),
      endpoint: (address) => this.#endpoint(address, retrying),
      discardAttempts: (address) => this.discardAttempts(address),
      takeSpare: async (address, signal) => await this.#spares?.take(address, signal),
      trackSocket: (socket, { peer, runId }) => {
        this.sockets.add(socket, { peer, runId, isReader });
        if (isReader) monitor.nodes.readers.add(socket);
      },
      untrackSocket: (socket) => {
        this.sockets.delete(socket);
        monitor.nodes.readers.delete(socket);
      },
      suspect: (address) => this.#suspect(address),
      explain: (address, error) => explain(name, monitor.topology, address, error),
      recordRole: (address, role) => this.#recordRole(address, role),
      diagnose: () => waiters.diagnose(),
    };
  }

  #endpoint(address: NodeAddress, retrying: AbortSignal | undefined): NodeEndpoint {
    const endpoint = this.#monitor.nodes.endpoint(address, this.#options);
    if (!endpoint.tls) return endpoint;
    this.#slowConnections ??= new SlowConnections(this.#waiters.closing);
    return { ...endpoint, slowConnections: this.#slowConnections, retrying };
  }

  /** A client's connect timeout does not include the time that its credentials provider takes. */
  async #prefetch(credentials: ProviderCredentials, callerSignal: AbortSignal | undefined): Promise<void> {
    const { signal, unlink } = linkSignals(callerSignal, this.#waiters.closing);
    try {
      await credentials.prefetch(this.#options.credentialsTimeoutMs, signal);
    } catch (error) {
      // After an abort, `connect()` throws the right error.
      if (!signal.aborted) throw error;
    } finally {
      unlink();
    }
  }

  #suspect(address: NodeAddress): void {
    if (!this.#waiters.isClosed) this.#monitor.observe({ type: 'suspect', address });
  }

  #recordRole(address: NodeAddress, role: NodeRole): void {
    if (this.#waiters.isClosed) return;
    if (!this.#monitor.snapshot.master) this.#suspect(address);
    this.#monitor.nodes.recordClientRole(address, role);
  }
}
