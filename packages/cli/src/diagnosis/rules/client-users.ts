import { fromMaster, fromReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  priorityOf,
  replicasOf,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';
import { quote } from '../../terminal/quote.ts';
import { compareUser, type UserDifference } from '../user-differences.ts';

export const clientUsers: Rule = {
  name: 'client-users',
  summary: 'ACL users of connected clients that are missing or different on a replica.',
  evidence: [fromMaster('CLIENT LIST'), fromMaster('ACL GETUSER'), fromReplica('ACL GETUSER')],
  blocksSwitchover: true,
  check(snapshot) {
    const master = masterOf(snapshot);
    return master?.clientUsers.flatMap((user) => checkUser(user, master, snapshot)) ?? [];
  },
};

/** What the replicas of one finding have in common. */
interface Fault extends UserDifference {
  readonly user: string;
  readonly isDisabledOnMaster: boolean;
  readonly isPromotable: boolean;
  /** Whether enabling the user, or copying its rules, could open a node to logins without a password. */
  readonly mayOpenNode: boolean;
}

function checkUser(user: string, master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const isDisabledOnMaster = master.users.get(user)?.isEnabled === false;
  const groups = new Map<string, { fault: Fault; nodes: NodeSnapshot[] }>();
  const replicas = replicasOf(snapshot).filter((one) => isQueryable(one) && one.users.size > 0);
  const entries = [master, ...replicas].map(({ users }) => users.get(user));
  const mayOpenNode =
    entries.some((one) => one?.passwords === 'nopass') && !entries.every((one) => one?.isEnabled);
  for (const node of replicas) {
    const difference = compareUser(user, master, node);
    if (!difference) continue;
    const fault = {
      ...difference,
      user,
      isDisabledOnMaster,
      mayOpenNode,
      isPromotable: priorityOf(snapshot, node) !== '0',
    };
    groups.getOrInsert(JSON.stringify(fault), { fault, nodes: [] }).nodes.push(node);
  }
  return [...groups.values()].map(({ fault, nodes }) => finding(fault, addressesOf(nodes)));
}

const descriptions: Readonly<Record<Fault['kind'], Pick<Finding, 'severity' | 'what'>>> = {
  missing: { severity: 'problem', what: 'does not exist' },
  disabled: { severity: 'problem', what: 'is disabled' },
  // No server reports which of a user's passwords its clients send.
  'lacks-password': { severity: 'problem', what: "lacks one of the master's passwords" },
  // The master accepts any password, so the clients may already send the right one.
  'needs-password': { severity: 'warning', what: 'has nopass on the master and needs a password' },
  other: { severity: 'warning', what: 'has different permissions or passwords' },
};

function finding(fault: Fault, addresses: readonly string[]): Finding {
  const { user, kind, isPromotable } = fault;
  const { severity, what } = descriptions[kind];
  const summary = `Clients log in to the master as '${user}', but that user ${what} at ${list(addresses)}.`;
  return {
    severity: isPromotable ? severity : 'warning',
    what: [summary, ...details(fault, addresses)].join(' '),
    why: isPromotable
      ? 'ACL users are not replicated. After a failover, these clients may get WRONGPASS or NOPERM.'
      : 'ACL users are not replicated. Sentinel never promotes a replica with priority 0, but clients that read from it may get WRONGPASS or NOPERM.',
    todo: advice(fault),
    about: addresses,
  };
}

function details(fault: Fault, addresses: readonly string[]): string[] {
  const { isDisabledOnMaster, onlyOnMaster, onlyOnReplica } = fault;
  return [
    isDisabledOnMaster && 'It is disabled on the master, where only its open connections still work.',
    onlyOnMaster.length > 0 && `The master has ${list(onlyOnMaster)}, unlike ${list(addresses)}.`,
    onlyOnReplica.length > 0 &&
      `${list(addresses)} ${plural(addresses, 'has', 'have')} ${list(onlyOnReplica)}, unlike the master.`,
  ].filter((sentence) => sentence !== false);
}

/** After a failover, the master may be the node with the wrong rules. */
function advice({ user, kind, isDisabledOnMaster, mayOpenNode }: Fault): string {
  if (mayOpenNode)
    return 'Do not enable or copy that user while it has nopass on a node, because anyone could then log in. If these clients need it, give it a password on every node and in the clients, then run the doctor again. Otherwise, move them to another user, or stop them.';
  const name = quote(user, 'redis-cli');
  if (kind === 'disabled' && isDisabledOnMaster)
    return `If these clients still need that user, run ACL SETUSER ${name} on at every node, then ACL SAVE or CONFIG REWRITE. Otherwise, move them to another user, or stop them.`;
  const alternative =
    kind === 'lacks-password' ? ' If no client uses that password, remove it from the master instead.' : '';
  return `Choose the node whose rules are right, which may be a replica, and copy the rules of "user ${user}" from its ACL LIST. Run ACL SETUSER ${name} reset with those rules at the other nodes, then ACL SAVE or CONFIG REWRITE.${alternative}`;
}
