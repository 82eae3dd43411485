import { addressKey, type NodeAddress, sameAddress } from '@switchmaster/core';
import { type Deployment, type Member, openMember } from '../deployment.ts';
import { toAddress } from '../replies.ts';
import { askNode } from './ask-node.ts';
import { askSentinel } from './ask-sentinel.ts';
import { isReached, type NodeFacts, type SentinelFacts, type Survey, viewsOfSentinel } from './survey.ts';
import { troubleOf } from './trouble.ts';
import { askForUsers } from './users.ts';

/**
 * Asks all servers at once, and records which do not answer.
 *
 * @param given Nodes that belong to it, and that the sentinels may have forgotten.
 */
export async function takeSurvey(
  deployment: Deployment,
  signal: AbortSignal,
  given: readonly NodeAddress[] = [],
): Promise<Survey> {
  const { name } = deployment;
  const [sentinels, nodes] = await Promise.all([
    Promise.all(deployment.sentinels.map((member) => askSentinel(member, name))),
    askNodes(deployment.nodes),
  ]);
  const others = await askOthers(nodes, given, deployment, signal);
  const survey: Survey = { name, at: Date.now(), sentinels, nodes, others };
  return {
    ...survey,
    sentinels: await Promise.all(sentinels.map((one) => withAnnounced(one, survey, deployment, signal))),
  };
}

/** In two rounds: any node may be the next master, and has to know the users that are connected to another one. */
async function askNodes(members: readonly Member[]): Promise<NodeFacts[]> {
  const nodes = await Promise.all(members.map((member) => askNode(member)));
  const names = [...new Set(nodes.flatMap(({ clientUsers }) => clientUsers))];
  const users = await Promise.all(members.map((member) => askForUsers(member, names)));
  return nodes.map((node, i) => ({ ...node, users: users[i] ?? node.users }));
}

const maxOthers = 32;

/** The masters and replicas of the nodes that no sentinel names. A chain of replicas has a second round. */
async function askOthers(
  nodes: readonly NodeFacts[],
  given: readonly NodeAddress[],
  { servers }: Deployment,
  signal: AbortSignal,
): Promise<NodeFacts[]> {
  const known = new Set(nodes.map(({ address }) => addressKey(address)));
  const others: NodeFacts[] = [];
  let next = [...given, ...nodes.flatMap(neighboursOf)];
  for (let round = 0; round < 2; round++) {
    const strangers = new Map(next.map((address) => [addressKey(address), address]));
    const asked = [...strangers].filter(([key]) => !known.has(key)).slice(0, maxOthers);
    for (const [key] of asked) known.add(key);
    const found = await Promise.all(
      asked.map(async ([, address]) => {
        const member = await openMember(servers, 'node', address, signal);
        using _ = member.connection;
        return await askNode(member);
      }),
    );
    // Nodes may name each other by addresses that lead nowhere from here.
    others.push(...found.filter(isReached));
    next = found.flatMap(neighboursOf);
  }
  return others;
}

function neighboursOf({ replicates, replicas }: NodeFacts): NodeAddress[] {
  const rows = replicas.flatMap((row) => toAddress(row.get('ip'), row.get('port')) ?? []);
  return replicates ? [replicates, ...rows] : rows;
}

/** A sentinel that was given under one address may be announced under another, which clients will dial. */
async function withAnnounced(
  sentinel: SentinelFacts,
  survey: Survey,
  { servers }: Deployment,
  signal: AbortSignal,
): Promise<SentinelFacts> {
  const [view] = viewsOfSentinel(survey, sentinel);
  const announced = toAddress(view?.get('ip'), view?.get('port'));
  if (!announced || sameAddress(announced, sentinel.address)) return { ...sentinel, announced };
  try {
    using _ = await servers.connect('sentinel', announced, { signal });
    return { ...sentinel, announced };
  } catch (error) {
    return { ...sentinel, announced, announcedTrouble: troubleOf(error) };
  }
}
