import { addressesOf, type NodeSnapshot, type SentinelSnapshot } from '../snapshot/snapshot.ts';
import { list } from '../terminal/format.ts';

/**
 * Returns the advice for servers that `sentinels` mark as down. It starts with the certificates if a sentinel verifies names
 * that they lack. `otherwise` remains, because a sentinel does not report whether it has `tls-expected-peer-name`.
 */
export function withCertificateAdvice(
  sentinels: readonly SentinelSnapshot[],
  servers: readonly (NodeSnapshot | SentinelSnapshot)[],
  otherwise: string,
): string {
  const mismatched = servers.filter(({ certificate }) => certificate?.mismatch !== undefined);
  if (mismatched.length === 0 || !sentinels.some(({ verifiesHostnames }) => verifiesHostnames))
    return otherwise;
  return `The sentinels verify each certificate against the address of its server, which fails for ${list(addressesOf(mismatched))}. Add those addresses to the certificates, or set tls-expected-peer-name in each sentinel.conf to a name that all certificates have. To verify only the CA, run SENTINEL CONFIG SET tls-verify-hostnames no on each sentinel. If tls-expected-peer-name is already correct, the cause is another one. ${otherwise}`;
}
