import { type Command, runAt, persist } from '../advice.ts';
import { backupNote } from '../../snapshot/replication-history.ts';
import { fromNode } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  type MissingPermission,
  type NodeSnapshot,
  type SentinelSnapshot,
} from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

interface Denied extends MissingPermission {
  readonly server: NodeSnapshot | SentinelSnapshot;
}

const descriptions = {
  sentinels: {
    who: 'the sentinels',
    why: 'A failover stops halfway, because the sentinels cannot promote or demote such a node.',
  },
  peers: {
    who: 'the sentinels',
    why: 'The sentinels cannot agree that the master is down, so they never fail over. SENTINEL CKQUORUM does not detect this.',
  },
  replication: {
    who: 'the replicas',
    why: 'When such a node is the master, replication fails.',
  },
};

export const serverRights: Rule = {
  name: 'server-rights',
  summary: 'ACL users of sentinels and replicas that lack a permission (Redis 7.0 and later).',
  evidence: [fromNode('ACL DRYRUN')],
  blocksSwitchover: true,
  check(snapshot) {
    const missingPermissions = [...snapshot.nodes, ...snapshot.sentinels].flatMap((server) =>
      server.missingPermissions.map((denial): Denied => ({ ...denial, server })),
    );
    return [...Map.groupBy(missingPermissions, ({ purpose, user }) => `${purpose} ${user}`).values()].flatMap(
      (group) => describe(group, backupNote(snapshot)),
    );
  },
};

function describe(missingPermissions: readonly Denied[], backup: string): Finding[] {
  const [first] = missingPermissions;
  if (!first) return [];
  const { purpose, user } = first;
  const note = purpose === 'replication' ? backup : '';
  const commands = [...new Set(missingPermissions.map(({ command }) => command))];
  const aclRules = [...new Set(missingPermissions.flatMap((denial) => denial.aclRules))];
  const servers = [...new Set(missingPermissions.map(({ server }) => server))];
  return [
    {
      severity: 'problem',
      what: `The user '${user}' of ${descriptions[purpose].who} may not run ${list(commands)} at ${list(addressesOf(servers))}.`,
      why: descriptions[purpose].why,
      todo:
        aclRules.length === 0
          ? `${note}The user does not exist on these servers. Create it as on the other nodes.`
          : {
              text: `${note}Grant the permissions.`,
              commands: servers.flatMap((one) => grant(one, user, aclRules)),
              preconditions: [],
            },
      about: addressesOf(servers),
    },
  ];
}

/** Also saves the change, to the ACL file if there is one and to the config file otherwise. */
function grant(
  server: NodeSnapshot | SentinelSnapshot,
  user: string,
  aclRules: readonly string[],
): Command[] {
  const setUser = ['ACL', 'SETUSER', user, ...aclRules];
  if (server.kind === 'sentinel') return runAt([server], setUser, ['SENTINEL', 'FLUSHCONFIG']);
  return server.config.get('aclfile')
    ? runAt([server], setUser, ['ACL', 'SAVE'])
    : persist([server], setUser);
}
