import { type Address, formatAddress } from '../wire/address.ts';
import { ClusterNode, ClusterSentinel, type Member } from './member.ts';

/** Identifies a server of a cluster: an element of `cluster.nodes`, an address, or `host:port`. */
export type MemberName = Member | Address | string;

/** The members of a cluster, and which of them the others can reach. */
export class MemberRegistry {
  readonly nodes: readonly ClusterNode[];
  readonly sentinels: ClusterSentinel[];
  readonly isolated: Set<Member> = new Set<Member>();

  constructor(nodes: readonly ClusterNode[], sentinels: ClusterSentinel[]) {
    this.nodes = nodes;
    this.sentinels = sentinels;
  }

  member(which: MemberName): Member {
    const address = typeof which === 'string' ? which : formatAddress(which);
    const member = [...this.nodes, ...this.sentinels].find((one) => one.address === address);
    if (!member) throw new Error(`${address} is not a member of this cluster.`);
    return member;
  }

  node(which: MemberName): ClusterNode {
    const member = this.member(which);
    if (member instanceof ClusterNode) return member;
    throw new Error(`${member.address} is a sentinel, not a node.`);
  }

  /** Finds a sentinel by its address or index. */
  sentinel(which: number | MemberName): ClusterSentinel {
    const member = typeof which === 'number' ? this.sentinels[which] : this.member(which);
    if (member instanceof ClusterSentinel) return member;
    throw new Error(
      `There is no sentinel ${typeof which === 'number' ? which : this.member(which).address}.`,
    );
  }

  nodesOf(name: string): readonly ClusterNode[] {
    return this.nodes.filter((node) => node.name === name);
  }

  reachableSentinels(): readonly ClusterSentinel[] {
    return this.sentinels.filter((sentinel) => this.isReachable(sentinel));
  }

  isReachable(member: Member): boolean {
    return member.state === 'running' && !this.isolated.has(member);
  }
}
