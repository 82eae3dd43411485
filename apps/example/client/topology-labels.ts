import type { NodeView, SentinelView, Topology } from '../src/page/messages.ts';
import { shortAddress } from './format.ts';

/** Labels for the resolver's phases. */
const phases = {
  discovering: 'discovering the master',
  following: 'following',
  holding: 'holding commands',
  provisional: 'moved, not yet announced',
  closed: 'closed',
};

export function phaseLabel({ phase, master }: Topology): string {
  return phase === 'following' && master ? `following ${shortAddress(master)}` : phases[phase];
}

export function roleLabel(node: NodeView, { master, candidate }: Topology): string {
  if (node.role === null) return 'no reply';
  if (node.role === 'master') return node.address === master ? 'master' : 'stale master';
  return node.address === candidate ? 'candidate' : 'replica';
}

/** What is wrong with a server, if anything. */
export function failureOf({
  state,
  isolated,
}: Pick<NodeView | SentinelView, 'state' | 'isolated'>): 'dead' | 'frozen' | 'isolated' | undefined {
  if (state !== 'running') return state;
  return isolated ? 'isolated' : undefined;
}

/** A text alternative to the diagram, for screen readers. */
export function describeTopology(topology: Topology): string {
  const { name, nodes, sentinels, configEpoch, minority } = topology;
  return [
    `${name}: the application is ${phaseLabel(topology)}, config epoch ${configEpoch}.`,
    ...nodes.map((node) => sentence(node, roleLabel(node, topology))),
    ...sentinels.map((each, i) => sentence(each, sentinelLabel(each, i))),
    ...(minority ? ['Half or more of the sentinels are unreachable.'] : []),
  ].join(' ');
}

function sentence(member: NodeView | SentinelView, role: string): string {
  return `${shortAddress(member.address)}: ${[role, failureOf(member)].filter(Boolean).join(', ')}.`;
}

function sentinelLabel({ link, master }: SentinelView, index: number): string {
  return `sentinel ${index + 1}, ${link}${master ? `, reports ${shortAddress(master)}` : ''}`;
}
