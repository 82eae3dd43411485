import { formatAddress } from '@switchmaster/core';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, nameOf, type NodeSnapshot, type SentinelSnapshot } from '../snapshot.ts';
import { credentialsHint } from '../connection-failure.ts';
import { groupBy, list, sentence } from '../format.ts';

export const ownRights: Rule = {
  name: 'own-rights',
  summary: 'Servers that refuse the doctor, or one of its questions.',
  check({ nodes, sentinels }) {
    const servers = [...nodes, ...sentinels];
    const locked = servers.filter(({ failure }) => failure?.reason === 'refused');
    const limited = groupBy(
      servers.filter(({ deniedCommands }) => deniedCommands.length > 0),
      ({ kind, deniedCommands }) => `${kind} ${list(deniedCommands)}`,
    );
    return [...locked.map(shutOut), ...[...limited.values()].map(curious)];
  },
};

function shutOut(server: NodeSnapshot | SentinelSnapshot): Finding {
  return {
    severity: 'problem',
    what: sentence(`${nameOf(server)} refuses us: ${server.failure?.message ?? ''}`),
    why: 'Clients with these credentials are refused as well, and nothing else could be checked there.',
    todo: `${credentialsHint(server.kind)} Every ${server.kind} has to have the same users.`,
    about: [formatAddress(server.address)],
  };
}

function curious(servers: readonly (NodeSnapshot | SentinelSnapshot)[]): Finding {
  const kind = servers[0]?.kind ?? 'node';
  const deniedCommands = servers[0]?.deniedCommands ?? [];
  return {
    severity: 'note',
    what: `We may not ask for ${list(deniedCommands)} at ${list(addressesOf(servers))}.`,
    why: 'What depends on the answers was not checked.',
    todo: `Run this as a ${kind} user that has ${deniedCommands.map((command) => `+${command.toLowerCase().replace(' ', '|')}`).join(' ')}.`,
    about: addressesOf(servers),
  };
}
