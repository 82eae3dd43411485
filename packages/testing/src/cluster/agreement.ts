import type { ClusterNode } from './member.ts';
import type { Questions } from './questions.ts';
import { toList, toText } from '../wire/resp.ts';
import type { Roster } from './roster.ts';
import { checkCalm, checkDemoted, masterAddress } from './sentinel-view.ts';

/**
 * The node that most of the running sentinels name, if it says itself that it is the master.
 *
 * @throws while there is none, or it is `except`
 */
export async function agreedMaster(
  questions: Questions,
  roster: Roster,
  name: string,
  except?: string,
): Promise<ClusterNode> {
  const running = roster.sentinels.filter((sentinel) => sentinel.state === 'running');
  const answers = await Promise.allSettled(
    running.map((sentinel) => masterAddress(questions, sentinel, name)),
  );
  const named = answers.flatMap((answer) =>
    answer.status === 'fulfilled' && answer.value ? [answer.value] : [],
  );
  const address = named.find((one) => named.filter((other) => other === one).length > running.length / 2);
  if (address === undefined) throw new Error(`the sentinels say [${named.join(', ')}]`);
  // The old master is not asked for its role: a frozen one would not answer.
  if (address === except) throw new Error(`the sentinels still say ${address}`);
  const node = roster.node(address);
  const role = toText(toList(await questions.ask(node, 'ROLE'))[0]);
  if (role !== 'master') throw new Error(`the sentinels say ${address}, which says that it is a ${role}`);
  return node;
}

/**
 * The master that all sentinels in reach name, none of which has a failover in progress.
 *
 * @throws while there is none
 */
async function calmMaster(questions: Questions, roster: Roster, name: string): Promise<ClusterNode> {
  const master = await agreedMaster(questions, roster, name);
  for (const sentinel of roster.reachableSentinels())
    await checkCalm(questions, sentinel, name, master.address);
  return master;
}

/**
 * The agreed master, once all other nodes replicate it and the sentinels know them as replicas.
 *
 * @throws while there is none
 */
export async function settledMaster(
  questions: Questions,
  roster: Roster,
  name: string,
): Promise<ClusterNode> {
  const master = await calmMaster(questions, roster, name);
  for (const sentinel of roster.reachableSentinels()) await checkDemoted(questions, sentinel, name);
  for (const node of roster.nodesOf(name)) {
    if (node !== master && roster.isReachable(node)) await checkReplicates(questions, node, master);
  }
  return master;
}

/** Has every other node that says `master` replicate the master, as a sentinel does some ten seconds after a failover. */
export async function demoteOld(questions: Questions, roster: Roster, name: string): Promise<void> {
  const others = roster.nodesOf(name).filter((node) => roster.isReachable(node));
  const roles = await Promise.all(
    others.map(async (node) => toText(toList(await questions.ask(node, 'ROLE'))[0])),
  );
  // The sentinels are asked after the roles: a node that says `master` too early belongs to a failover that goes on.
  const master = await calmMaster(questions, roster, name);
  const old = others.filter((node, i) => node !== master && roles[i] === 'master');
  for (const node of old) {
    await questions.ask(node, 'MULTI');
    await questions.ask(node, 'REPLICAOF', master.host, master.port);
    await questions.ask(node, 'CONFIG', 'REWRITE');
    for (const type of ['normal', 'pubsub']) await questions.ask(node, 'CLIENT', 'KILL', 'TYPE', type);
    await questions.ask(node, 'EXEC');
  }
}

async function checkReplicates(questions: Questions, node: ClusterNode, master: ClusterNode): Promise<void> {
  const said = toList(await questions.ask(node, 'ROLE'))
    .slice(0, 4)
    .map(toText)
    .join(' ');
  if (said !== `slave ${master.host} ${master.port} connected`) {
    throw new Error(`${node.address} says that it is ${said}`);
  }
}
