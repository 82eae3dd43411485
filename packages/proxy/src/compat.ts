import { startHealthServer } from './health/server.ts';
import type { BoundAddress, ListenAddress } from './options.ts';
import type { ProxyStats } from './stats.ts';

/* oxlint-disable typescript/no-deprecated -- The aliases refer to each other. */

/** @deprecated Use `ListenAddress`. */
export type Listen = ListenAddress;
/** @deprecated Use `BoundAddress`. */
export type Place = BoundAddress;
/** @deprecated Use `ProxyStats`. */
export type Figures = ProxyStats;

/** @deprecated Use `HealthSource`, where `obstacle()` is called `notReadyReason()`. */
export interface StatusSubject {
  obstacle(): string | undefined;
  metrics(): string | Promise<string>;
}

/** @deprecated Use `HealthServer`, where `place` is called `address`. */
export interface Status {
  readonly place: BoundAddress;
  close(): void;
}

/** @deprecated Use `startHealthServer`. */
export async function openStatus(
  where: ListenAddress | BoundAddress,
  subject: StatusSubject,
): Promise<Status> {
  const server = await startHealthServer(where, {
    notReadyReason: () => subject.obstacle(),
    metrics: () => subject.metrics(),
  });
  return { place: server.address, close: () => server.close() };
}
