import type { Socket } from 'node:net';
import { runIdBrand } from '../cross-copy.ts';

export function markRunId(socket: Socket, runId: string | undefined): void {
  Object.assign(socket, { [runIdBrand]: runId });
}

/** The run ID of the server behind a socket from a resolver. `undefined` if the resolver has not read it. */
export function runIdOf(socket: Socket): string | undefined {
  return (socket as Socket & { readonly [runIdBrand]?: string })[runIdBrand];
}
