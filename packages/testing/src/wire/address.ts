/** The network address of a server. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Formats an address as `host:port`, for comparisons and messages. */
export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
