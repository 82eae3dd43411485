import { formatAddress } from '@switchmaster/core';
import { nodeCertificate } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { nameOf } from '../../snapshot/snapshot.ts';
import { sentence } from '../../terminal/format.ts';

export const certificateName: Rule = {
  name: 'certificate-name',
  summary: 'Certificates that fail verification or do not match the announced address.',
  evidence: [nodeCertificate],
  blocksSwitchover: false,
  check: ({ nodes, sentinels }) =>
    [...nodes, ...sentinels].flatMap((server) => {
      const rejected = server.failure?.reason === 'certificate' && server.failure.detail !== 'expired';
      const problem = rejected ? server.failure?.message : server.certificate?.mismatch;
      if (problem === undefined) return [];
      return [
        {
          severity: rejected ? ('problem' as const) : ('warning' as const),
          what: rejected
            ? sentence(problem)
            : sentence(`The certificate of ${nameOf(server)} does not match its address: ${problem}`),
          why: rejected
            ? 'Clients that verify certificates cannot connect to it, now or after a failover.'
            : 'Only clients that set the TLS servername can connect. From Redis 8.12, sentinels reject it too by default, and then cannot fail over.',
          todo: 'Issue a certificate with the announced address in its subjectAltName, or announce a name that the certificate has. Or set the TLS options ca and servername in the clients, and from Redis 8.12 also tls-expected-peer-name or "sentinel tls-verify-hostnames no" in each sentinel.conf.',
          about: [formatAddress(server.address)],
        },
      ];
    }),
};
