// `@switchmaster/proxy/internal`: for the CLI only. It may change in any release.

export { startHealthServer, type HealthServer } from './health/server.ts';
