import { Redis } from 'ioredis';
import { conformance } from './harness.ts';

// The test kit turns diskless sync off, but it is the default of Redis 7 and later. Its delay only postpones the start.
const nodeConfig = { 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': '0' };

conformance('ioredis 6, diskless sync', Redis, 'brief', { cluster: { nodeConfig } });
