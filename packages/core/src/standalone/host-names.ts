import { isIP } from 'node:net';
import { addressKey, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import { linkSignals } from '../waiters.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { resolveHost } from './resolve-host.ts';

/** Resolves the configured host names, and remembers the results. */
export class HostNames {
  readonly #server: ParsedServerOptions;
  /** By the address key of a name. */
  readonly #addresses = new Map<string, readonly NodeAddress[]>();
  /** By the key of an IP address. A former master or a reader's replica still needs its name for the certificate check. */
  readonly #names = new Map<string, NodeAddress>();

  constructor(server: ParsedServerOptions) {
    this.#server = server;
  }

  /** The result is empty if `signal` aborts. */
  async resolve(node: NodeAddress, signal: AbortSignal): Promise<readonly NodeAddress[]> {
    const addresses = await resolveHost(node, this.#server, signal);
    if (isIP(node.host) || addresses.length === 0) return addresses;
    this.#addresses.set(addressKey(node), addresses);
    for (const address of addresses) this.#names.set(addressKey(address), node);
    return addresses;
  }

  /** Falls back to the last result if DNS fails or is slow, so that clients can still connect. */
  async resolveWithin(
    name: NodeAddress,
    timeoutMs: number,
    caller: AbortSignal,
  ): Promise<readonly NodeAddress[]> {
    const { signal, unlink, abort } = linkSignals(undefined, caller);
    const cancel = after(timeoutMs, () => abort(new Error('The lookup is slow.')));
    if (!signal.aborted) await this.resolve(name, signal).catch(() => {});
    cancel();
    unlink();
    return this.addressesOf(name);
  }

  /** The result of the last successful lookup. */
  addressesOf(name: NodeAddress): readonly NodeAddress[] {
    return this.#addresses.get(addressKey(name)) ?? [];
  }

  nameOf(address: NodeAddress): NodeAddress | undefined {
    return this.#names.get(addressKey(address));
  }
}
