import { formatAddress } from '@switchmaster/core';
import { nodeCertificate } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { nameOf, type NodeSnapshot, type SentinelSnapshot } from '../../snapshot/snapshot.ts';
import { count } from '../../terminal/format.ts';

const dayMs = 24 * 60 * 60 * 1000;
const soonDays = 30;
const urgentDays = 7;

export const certificateExpiry: Rule = {
  name: 'certificate-expiry',
  summary: 'Certificates that have expired or expire within 30 days.',
  evidence: [nodeCertificate],
  blocksSwitchover: false,
  check: ({ nodes, sentinels, at }) =>
    [...nodes, ...sentinels].flatMap((server) => {
      if (server.failure?.detail === 'expired')
        return [finding(server, 'problem', 'has expired, or that of its CA has')];
      const days = Math.floor(((server.certificate?.validUntil ?? Infinity) - at) / dayMs);
      if (days > soonDays) return [];
      const when = days < 0 ? 'has expired' : `expires in ${count(days, 'day')}`;
      return [finding(server, days < urgentDays ? 'problem' : 'warning', when)];
    }),
};

function finding(
  server: NodeSnapshot | SentinelSnapshot,
  severity: Finding['severity'],
  when: string,
): Finding {
  const isCa = server.certificate?.isLimitedByCa;
  const renewCa = isCa ? 'Renew the CA, and add it to the CA file of every server and client. ' : '';
  return {
    severity,
    what: `${isCa ? 'A CA certificate in the chain' : 'The certificate'} of ${nameOf(server)} ${when}.`,
    why: 'Once it has expired, clients that verify certificates cannot connect. Replication and Sentinel stop too if they use TLS.',
    todo:
      server.kind === 'node'
        ? `${renewCa}Replace the certificate and key files. To reload them without a restart, run CONFIG SET tls-cert-file with the current path.`
        : `${renewCa}Replace the certificate and restart the sentinel. Sentinels do not support CONFIG SET.`,
    about: [formatAddress(server.address)],
  };
}
