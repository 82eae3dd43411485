// `@switchmaster/core/adapter`: building blocks for authors of client adapters.

export { restoreError } from '../engine/protocol/error-reply.ts';
export {
  clientCredentials,
  type ClientCredentialsInput,
  type CredentialOptionNames,
} from '../auth/client-credentials.ts';
export { ResolverLease, type LeaseOptions } from './lease.ts';

// The declarations of a project that imports only this entry point need these types.
export type { CredentialsProvider } from '../auth/credentials.ts';
export type { NodeConnectionOptions, ServerOptions } from '../options/server.ts';
export type { Deployment } from '../options/types.ts';
