/* The features of the server that the tests run on. */
import { execFileSync } from 'node:child_process';
import { serverBinary } from '@switchmaster/testing';

const version = execFileSync(serverBinary(), ['--version'], { encoding: 'utf8' });
const valkey = Number(/^Valkey server v=(\d+\.\d+)/.exec(version)?.[1] ?? 0);

/** Redis 7.0 and every Valkey have `ACL DRYRUN`, `SSUBSCRIBE` and `SENTINEL DEBUG`. */
export const isRedis7OrLater: boolean = !/^Redis server v=[0-6]\./.test(version);
/** Valkey 8.1 has `availability-zone`. */
export const supportsZones: boolean = valkey >= 8.1;
/** Valkey 9 has `SENTINEL FAILOVER … COORDINATED`. */
export const supportsCoordinatedFailover: boolean = valkey >= 9;
