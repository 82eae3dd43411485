import { isIP } from 'node:net';
import { formatAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError, toSentence } from '../errors.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { lookupHost } from '../wire/lookup.ts';

/** The current IP addresses of a host name. Managed services change the DNS record at a failover. */
export function resolveHost(
  node: NodeAddress,
  { lookup, family }: ParsedServerOptions,
  signal: AbortSignal,
): Promise<NodeAddress[]> {
  if (isIP(node.host)) return Promise.resolve([node]);
  return new Promise((resolve, reject) => {
    const onAbort = (): void => {
      stopWaiting();
      resolve([]);
    };
    const stopWaiting = lookupHost(node.host, family ? { family } : {}, lookup, (result) => {
      signal.removeEventListener('abort', onAbort);
      if ('addresses' in result) {
        return resolve(
          result.addresses.map(({ address }) => Object.freeze({ host: address, port: node.port })),
        );
      }
      const message = toSentence(`node ${formatAddress(node)} cannot be reached: ${result.error.message}`);
      reject(new SwitchmasterError('MASTER_UNREACHABLE', message, { cause: result.error }));
    });
    signal.addEventListener('abort', onAbort);
  });
}
