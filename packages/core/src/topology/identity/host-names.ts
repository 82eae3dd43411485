import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import type { NodeRole } from '../replies/node-role.ts';
import { isDemoted, isMaster } from '../state/selectors.ts';
import type { Topology, Unreachable } from '../state/topology.ts';

/* Without Sentinel, a node's address is a host name or a load balancer, and can lead to another process at any time. */

/**
 * Identifies the master by its IP address, because its name has moved on. The move to that name is then a failover like
 * any other, and the former master can still be polled for lost writes.
 */
export function renameMaster(topology: Topology, name: NodeAddress, address: NodeAddress): Topology {
  if (!isMaster(topology, name)) return topology;
  const roles = new Map(topology.roles);
  const role = roles.get(addressKey(name));
  roles.delete(addressKey(name));
  if (role) roles.set(addressKey(address), { ...role, address });
  return { ...topology, master: address, roles };
}

/**
 * Whether the role on a client's new connection says something about the master in use. An outdated DNS record can lead to
 * a replica. After a demotion, clients may resume only once the monitor has closed the sockets to the former process.
 */
export function isClientRoleRelevant(topology: Topology, address: NodeAddress, role: NodeRole): boolean {
  if (!topology.settings.standalone || topology.master === undefined) return true;
  return role.kind === 'master' && isMaster(topology, address) && !isDemoted(topology);
}

/**
 * A new `instance` would count as a restart of the master, although the former process may still work. The run ID alone
 * serves only to measure a loss.
 */
export function withRunIdOnly(role: NodeRole | Unreachable): NodeRole | Unreachable {
  if (role.kind === 'unreachable') return role;
  const { instance, ...rest } = role;
  return { ...rest, runId: instance?.runId };
}

/** Whether a former master's address has caught up with the failover, so that this reply comes from the new master. */
export function leadsToMaster({ settings, masterChange }: Topology, role: NodeRole | Unreachable): boolean {
  const id = role.kind === 'master' ? role.history?.id : undefined;
  return settings.standalone === true && Boolean(id) && id === masterChange?.replication.history?.id;
}

/** Its last reply is removed too, because that would count as lost writes. */
export function forgetFormerMaster(topology: Topology, address: NodeAddress): Topology {
  const roles = new Map(topology.roles);
  roles.delete(addressKey(address));
  const formerMasters = topology.formerMasters.filter((one) => !sameAddress(one.address, address));
  return { ...topology, roles, formerMasters };
}
