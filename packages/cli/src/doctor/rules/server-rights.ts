import { type Command, runAt } from '../advice.ts';
import { persist } from '../persist.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type Denial, type NodeFacts, type SentinelFacts } from '../survey.ts';
import { groupBy, list } from '../words.ts';

interface Denied extends Denial {
  readonly server: NodeFacts | SentinelFacts;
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
    const denials = [...nodes, ...sentinels].flatMap((server) =>
      server.denials.map((denial): Denied => ({ ...denial, server })),
    );
    return [...groupBy(denials, ({ purpose, user }) => `${purpose} ${user}`).values()].flatMap(describe);
  },
};

function describe(denials: readonly Denied[]): Finding[] {
  const [first] = denials;
  if (!first) return [];
  const { purpose, user } = first;
  const commands = [...new Set(denials.map(({ command }) => command))];
  const rights = [...new Set(denials.flatMap((denial) => denial.rights))];
  const servers = [...new Set(denials.map(({ server }) => server))];
  return [
    {
      severity: 'problem',
      what: `The user '${user}' of ${texts[purpose].who} may not run ${list(commands)} at ${list(addressesOf(servers))}.`,
      why: texts[purpose].why,
      todo:
        rights.length === 0
          ? 'There is no such user: make it there as it is at the other nodes.'
          : {
              say: 'Give it the rights.',
              commands: servers.flatMap((one) => grant(one, user, rights)),
              needs: [],
            },
      about: addressesOf(servers),
    },
  ];
}

/** The rights are saved in the ACL file, or else in the configuration. */
function grant(server: NodeFacts | SentinelFacts, user: string, rights: readonly string[]): Command[] {
  const given = ['ACL', 'SETUSER', user, ...rights];
  if (server.kind === 'sentinel') return runAt([server], given, ['SENTINEL', 'FLUSHCONFIG']);
  return server.config.get('aclfile') ? runAt([server], given, ['ACL', 'SAVE']) : persist([server], given);
}
