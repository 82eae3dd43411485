import { lookup as lookupInSystem, type LookupAddress } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { formatAddress, type NodeAddress } from '../address.ts';
import { deadline } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';

/** The address of a host name now. After a failover, a managed service changes it. */
export async function resolveHost(
  node: NodeAddress,
  lookup: LookupFunction | undefined,
  timeoutMs: number,
): Promise<NodeAddress[]> {
  if (isIP(node.host)) return [node];
  const found = await new Promise<string | readonly LookupAddress[]>((resolve, reject) => {
    const fail = (why: string, cause?: unknown): void => {
      const message = `node ${formatAddress(node)} cannot be reached: ${why}`;
      reject(new SwitchmasterError('MASTER_UNREACHABLE', message, { cause }));
    };
    const cancelDeadline = deadline(timeoutMs, () =>
      fail(`its name was not looked up within ${timeoutMs} ms`),
    );
    const done: Parameters<LookupFunction>[2] = (error, addresses) => {
      cancelDeadline();
      if (error) fail(error.message, error);
      else if (addresses.length === 0) fail('its name leads nowhere');
      else resolve(addresses);
    };
    try {
      (lookup ?? lookupInSystem)(node.host, { all: true }, done);
    } catch (error) {
      done(error as NodeJS.ErrnoException, []);
    }
  });
  // The user's own function may return one address instead of a list.
  const hosts = typeof found === 'string' ? [found] : found.map(({ address }) => address);
  return hosts.map((host) => Object.freeze({ host, port: node.port }));
}
