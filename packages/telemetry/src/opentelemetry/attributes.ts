import type { Attributes } from '@opentelemetry/api';
import type { NodeAddress } from '@switchmaster/core';

/** Attributes that do not change in a failover, for series that must continue across one. */
export function stableAttributes(name: string): Attributes {
  return { 'db.system.name': 'redis', 'switchmaster.master.name': name };
}

/** Adds the master's address, named as in OpenTelemetry's semantic conventions for databases. */
export function attributesOf(name: string, master: NodeAddress | undefined): Attributes {
  return {
    ...stableAttributes(name),
    ...(master && { 'server.address': master.host, 'server.port': master.port }),
  };
}
