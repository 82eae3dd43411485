import { type Command, runAt, persist } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  type MissingPermission,
  type NodeSnapshot,
  type SentinelSnapshot,
} from '../snapshot.ts';
import { groupBy, list } from '../format.ts';

interface Denied extends MissingPermission {
  readonly server: NodeSnapshot | SentinelSnapshot;
}

const texts = {
  sentinels: {
    who: 'the sentinels',
    why: 'A failover that needs it stops half-way: who may not be reconfigured is neither promoted nor demoted.',
  },
  peers: {
    who: 'the sentinels',
    why: 'They cannot agree that the master is down, so there will never be a failover. SENTINEL CKQUORUM does not notice.',
  },
  replication: {
    who: 'its replicas',
    why: 'When this node is the master, nobody can replicate it.',
  },
};

export const serverRights: Rule = {
  name: 'server-rights',
  summary: 'ACL users of sentinels and replicas that lack a right they need (Redis 7).',
  check({ nodes, sentinels }) {
    const missingPermissions = [...nodes, ...sentinels].flatMap((server) =>
      server.missingPermissions.map((denial): Denied => ({ ...denial, server })),
    );
    return [...groupBy(missingPermissions, ({ purpose, user }) => `${purpose} ${user}`).values()].flatMap(
      describe,
    );
  },
};

function describe(missingPermissions: readonly Denied[]): Finding[] {
  const [first] = missingPermissions;
  if (!first) return [];
  const { purpose, user } = first;
  const commands = [...new Set(missingPermissions.map(({ command }) => command))];
  const aclRules = [...new Set(missingPermissions.flatMap((denial) => denial.aclRules))];
  const servers = [...new Set(missingPermissions.map(({ server }) => server))];
  return [
    {
      severity: 'problem',
      what: `The user '${user}' of ${texts[purpose].who} may not run ${list(commands)} at ${list(addressesOf(servers))}.`,
      why: texts[purpose].why,
      todo:
        aclRules.length === 0
          ? 'There is no such user: make it there as it is at the other nodes.'
          : {
              text: 'Give it the rights.',
              commands: servers.flatMap((one) => grant(one, user, aclRules)),
              preconditions: [],
            },
      about: addressesOf(servers),
    },
  ];
}

/** The rights are saved in the ACL file, or else in the configuration. */
function grant(
  server: NodeSnapshot | SentinelSnapshot,
  user: string,
  aclRules: readonly string[],
): Command[] {
  const given = ['ACL', 'SETUSER', user, ...aclRules];
  if (server.kind === 'sentinel') return runAt([server], given, ['SENTINEL', 'FLUSHCONFIG']);
  return server.config.get('aclfile') ? runAt([server], given, ['ACL', 'SAVE']) : persist([server], given);
}
