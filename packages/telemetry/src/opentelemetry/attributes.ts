import type { Attributes } from '@opentelemetry/api';
import type { NodeAddress } from '@switchmaster/core';

/** The attributes of a metric whose series must outlast a failover. */
export function lastingAttributes(name: string): Attributes {
  return { 'db.system.name': 'redis', 'switchmaster.master.name': name };
}

/** Named as in OpenTelemetry's conventions for databases, where these have a name. */
export function attributesOf(name: string, master: NodeAddress | undefined): Attributes {
  return {
    ...lastingAttributes(name),
    ...(master && { 'server.address': master.host, 'server.port': master.port }),
  };
}
