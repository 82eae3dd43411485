import type { Credentials, NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { parseDeploymentUrl, type ServerKind } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../options/connection.ts';
import { tlsFilesOf, type TlsFiles } from '../../options/tls-files.ts';
import { nodesRequireAuth } from '../../diagnosis/monitoring.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/** How the CLI connects to one server, according to both its options and its URL. */
export interface ServerAccess extends Credentials {
  readonly kind: ServerKind;
  readonly tls: (TlsFiles & { readonly servername: string | undefined }) | undefined;
}

export function accessTo(at: NodeAddress, options: ConnectionOptions, snapshot: Snapshot): ServerAccess {
  const server = [...snapshot.sentinels, ...snapshot.nodes].find(
    ({ address }) => addressKey(address) === addressKey(at),
  );
  const kind = server?.kind ?? 'node';
  const url =
    typeof options.sentinels === 'string' ? parseDeploymentUrl(options.sentinels, 'url') : undefined;
  // The URL's credentials may be meant for only one kind of server.
  const needsLogin = kind === 'node' ? nodesRequireAuth(snapshot) : server?.allowsAnonymous !== true;
  const fromUrl = (kind === 'sentinel' && url?.sentinelCredentials) || (needsLogin && url?.credentials) || {};
  const { username, password }: Credentials = options[kind].password ? options[kind] : fromUrl;
  // A node may have no TLS although the scheme implies it.
  const isPlain = server !== undefined && !server.failure && !server.certificate;
  const tls = options[kind].tls || (url?.secure && !isPlain && (options.sentinel.tls || true));
  const servername = typeof tls === 'object' ? tls.servername : undefined;
  return { kind, username, password, tls: tls ? { ...tlsFilesOf(tls), servername } : undefined };
}
