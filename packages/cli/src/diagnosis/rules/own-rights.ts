import { formatAddress } from '@switchmaster/core';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, nameOf, type NodeSnapshot, type SentinelSnapshot } from '../../snapshot/snapshot.ts';
import { credentialsHint } from '../../snapshot/connection-failure.ts';
import { list, sentence, withoutPeriod } from '../../terminal/format.ts';

export const ownRights: Rule = {
  name: 'own-rights',
  summary: "Servers that reject the doctor's credentials or one of its commands.",
  evidence: [],
  blocksSwitchover: false,
  check({ nodes, sentinels }) {
    const servers = [...nodes, ...sentinels];
    const rejecting = servers.filter(({ failure }) => failure?.reason === 'refused');
    const limited = Map.groupBy(
      servers.filter(({ deniedCommands }) => deniedCommands.length > 0),
      ({ kind, deniedCommands }) => `${kind} ${list(deniedCommands)}`,
    );
    return [
      ...rejecting.map(rejected),
      ...[...limited.values()].map(partlyDenied),
      ...servers.flatMap(unreadClientList),
    ];
  },
};

function rejected(server: NodeSnapshot | SentinelSnapshot): Finding {
  return {
    severity: 'problem',
    what: sentence(`${nameOf(server)} rejected the connection: ${server.failure?.message ?? ''}`),
    why: 'Clients with these credentials are rejected too, and the doctor could not check this server.',
    todo: `${credentialsHint(server.kind)} Every ${server.kind} needs the same users.`,
    about: [formatAddress(server.address)],
  };
}

function partlyDenied(servers: readonly (NodeSnapshot | SentinelSnapshot)[]): Finding {
  const kind = servers[0]?.kind ?? 'node';
  const deniedCommands = servers[0]?.deniedCommands ?? [];
  return {
    severity: 'note',
    what: `The doctor's user may not run ${list(deniedCommands)} at ${list(addressesOf(servers))}.`,
    why: 'Checks that need these commands were skipped.',
    todo: `Run the doctor as a ${kind} user with ${deniedCommands.map((command) => `+${command.toLowerCase().replace(' ', '|')}`).join(' ')}.`,
    about: addressesOf(servers),
  };
}

function unreadClientList({ address, clientListFailure }: NodeSnapshot | SentinelSnapshot): Finding[] {
  if (!clientListFailure) return [];
  return [
    {
      severity: 'note',
      what: `CLIENT LIST failed at ${formatAddress(address)}. ${sentence(withoutPeriod(clientListFailure.message))}`,
      why: "The checks of its clients' ACL users, and of paused writes, were skipped.",
      todo:
        clientListFailure.reason === 'silent'
          ? 'Raise --timeout-ms.'
          : 'If the server has more connections than you expect, look for a client that leaks them.',
      about: [formatAddress(address)],
    },
  ];
}
