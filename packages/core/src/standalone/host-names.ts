import { isIP } from 'node:net';
import { addressKey, formatAddress, type NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { SwitchmasterError, toSentence } from '../errors.ts';
import { isLookupHung, isNotFound, lookUpUntil } from '../wire/lookup.ts';
import { routeKey, type NodeReport, type Target } from './node-reports.ts';
import type { ParsedNodeSetOptions } from './types.ts';

/** Resolves the configured host names, and remembers the results. */
export class HostNames {
  readonly #options: ParsedNodeSetOptions;
  readonly #closing: AbortSignal;
  /** The last answer, by the address key of a name, until DNS replies that the name does not exist. */
  readonly #addresses = new Map<string, readonly NodeAddress[]>();
  /** By the key of an IP address. A former master or a reader's replica still needs its name for the certificate check. */
  readonly #names = new Map<string, NodeAddress>();
  /** By route key: the process that replied when the name last led there. */
  readonly #runIds = new Map<string, string>();

  constructor(options: ParsedNodeSetOptions, closing: AbortSignal) {
    this.#options = options;
    this.#closing = closing;
  }

  /** Where a configured address leads. If the lookup fails, the only target has that error. */
  async resolve(node: NodeAddress, notBefore = 0): Promise<Target[]> {
    if (isIP(node.host)) return [{ node, address: node, isListed: true }];
    const result = await lookUpUntil(this.#closing, node.host, this.#options.server);
    if ('error' in result) {
      if (isNotFound(result.error)) this.#addresses.delete(addressKey(node));
      const message = toSentence(`node ${formatAddress(node)} cannot be reached: ${result.error.message}`);
      const error = new SwitchmasterError('MASTER_UNREACHABLE', message, { cause: result.error });
      return [{ node, address: node, role: { kind: 'unreachable', error } }];
    }
    const addresses = result.addresses.map(({ address: host }) => Object.freeze({ host, port: node.port }));
    this.#addresses.set(addressKey(node), addresses);
    for (const address of addresses) this.#names.set(addressKey(address), node);
    // Lookups are shared, and one that was already running may have returned the former record.
    if (result.startedAt < notBefore) return await this.resolve(node);
    return addresses.map((address) => ({ node, address, isListed: true }));
  }

  /** If DNS times out or fails temporarily, returns the last addresses, each with the run ID that it must still have. */
  async resolveOrRecall(nodes: readonly NodeAddress[] = this.#options.addresses): Promise<Target[]> {
    const all = nodes.map(async (node) => {
      // A client whose connect timeout is 5 s or less would never outlast another wait for the same lookup.
      const isHung = this.addressesOf(node).length > 0 && isLookupHung(node.host, this.#options.server);
      const targets = isHung ? [] : await this.resolve(node, now());
      const last = this.addressesOf(node).map((address) => ({ node, address }));
      if (targets[0]?.isListed || last.length === 0) return targets;
      return last.map((route) => ({ ...route, runId: this.#runIds.get(routeKey(route)) }));
    });
    return (await Promise.all(all)).flat();
  }

  recordRunId(report: NodeReport): void {
    if (report.isListed && report.runId) this.#runIds.set(routeKey(report), report.runId);
  }

  addressesOf(name: NodeAddress): readonly NodeAddress[] {
    return this.#addresses.get(addressKey(name)) ?? [];
  }

  nameOf(address: NodeAddress): NodeAddress | undefined {
    return this.#names.get(addressKey(address));
  }
}
