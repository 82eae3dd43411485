import type { ClientName, Options, Scenario } from '../src/programs/scenario.ts';

function scenario(
  client: ClientName,
  program: string,
  faults: string,
  options: Partial<Options> = {},
): Scenario {
  const defaults = { inFlight: 'reject', order: 'server first', reconnect: true } as const;
  return { client, program, faults: faults.split(' '), options: { ...defaults, ...options } };
}

/** Programs whose schedules have narrow windows. Most of them have broken a rule before. */
export const regressions: readonly Scenario[] = [
  // A script that fails may have written.
  scenario('stream', 'FCALL fail 1 log #', 'planned'),
  // A replicated write is proven in spite of a hello message in a long hold, or of a slow new master.
  scenario('stream', 'RPUSH log #', 'stalledLongHold'),
  scenario('stream', 'RPUSH log #', 'stalledHello', { hasStalled: true }),
  scenario('stream', 'RPUSH log #', 'slowNewMaster'),
  // A lagging replica loses writes in a planned failover too.
  scenario('stream', 'RPUSH log #', 'lagging', { inFlight: 'close' }),
  scenario('stream', 'WAIT 1 500,SADD set #', 'lagging'),
  // A failover may also lose writes while the session is being restored.
  scenario('stream', 'RPUSH log #', 'drop hang', { inFlight: 'close' }),
  // What a former master or a replica refuses goes to the master.
  scenario('stream', 'WAIT 1 500', 'switchover'),
  scenario('stream', 'RPUSH log #,EVAL @read 1 log', 'demoted'),
  scenario('stream', 'LRANGE log 0 -1', 'loadingReplica', { readReplicas: true }),
  // A stream closes while a read is in flight on a replica.
  scenario('ioredis', 'SUBSCRIBE a b;LRANGE log 0 -1', 'crash', { resp3: true, readReplicas: true }),
  scenario('ioredis', 'RPUSH log #^GET none', 'announced crash', { durable: true, readReplicas: true }),
  // A resend must not overtake a write that may have run.
  scenario('stream', 'LRANGE log 0 -1,RPUSH log #', 'drop'),
  scenario('stream', 'WATCH log,RPUSH log #,MULTI,RPUSH log #,EXEC', 'drop'),
  // The new master does not know that a watched key has changed.
  scenario('node-redis', 'WATCH log;RPUSH log #;MULTI,RPUSH log #,EXEC', 'planned'),
  // Cursors enter and leave transactions.
  scenario('stream', 'SSCAN members @cursor;MULTI,SSCAN members @cursor,EXEC', 'sudden'),
  scenario('node-redis', 'MULTI,SSCAN members @cursor,EXEC', 'sudden'),
  // A write that may have run stays in doubt.
  scenario('stream', 'RPUSH log #', 'dropInHold', { inFlight: 'resend', timeoutMs: 200 }),
  scenario('ioredis', 'MULTI;RPUSH log #,EXEC', 'drop', { inFlight: 'resend' }),
  // A write that came too late for the new master has still run on the old one.
  scenario('stream', 'RPUSH log #', 'undone', { warned: true }),
  scenario('stream', 'RPUSH log #,LRANGE log 0 -1', 'undone', { order: 'replies first' }),
  scenario('stream', 'WATCH log;MULTI,RPUSH log #,EXEC', 'undone', { warned: true }),
  // A transaction that came too late twice is still resent.
  scenario('ioredis', 'MULTI,RPUSH log #,EXEC', 'hang planned', { order: 'replies first', warned: true }),
  // A resend that changes nothing does not advance the offset for WAIT.
  scenario('stream', 'SADD set #', 'killed', { inFlight: 'resend', durable: true }),
  // The new user may not run SELECT.
  scenario('ioredis', 'SELECT 1;AUTH alice secret', 'hang'),
  scenario('ioredis', 'AUTH alice secret;SELECT 1', 'drop'),
  // node-redis reports the first error of a transaction, which must not hide that it is in doubt.
  scenario('node-redis', 'SADD set #&MULTI,FCALL push 1 log #,EXEC', 'undone busy'),
  scenario('node-redis', 'MULTI,RPUSH log #,EXEC', 'killed noReplicas'),
  // The user may not run MULTI, or may not run EVAL.
  scenario('stream', 'AUTH bob secret,MULTI,RPUSH log #,EXEC', 'drop'),
  scenario('stream', 'AUTH alice secret;MULTI,EVALSHA @sha 1 log #,EXEC', 'crash'),
  // The read has seen a write that the new master lacks.
  scenario('stream', 'RPUSH log #,LRANGE log 0 -1,RPUSH log #', 'sudden'),
  // A timeout must neither restart the pause before a dial, nor hide an earlier attempt.
  scenario('stream', 'GET none^GET none', 'crash', { timeoutMs: 80 }),
  scenario('node-redis', 'RPUSH log #', 'luckyCrash', { inFlight: 'resend', timeoutMs: 200 }),
  // A pipeline that was never sent does not depend on an earlier WATCH.
  scenario('node-redis', 'WATCH log&RPUSH log #', 'crash', { order: 2014, pipelines: true }),
  // The server closes the connection instead of replying.
  scenario('stream', 'GET huge,GET none', 'abort'),
  // The application shuts down during a failover.
  scenario('stream', 'RPUSH log #;RPUSH log #', 'planned', { shutdown: { kind: 'resolver', phase: 1 } }),
  scenario('ioredis', 'GET none', 'drop', { inFlight: 'resend', shutdown: { kind: 'destroy', phase: 1 } }),
  scenario('node-redis', 'SUBSCRIBE a;UNSUBSCRIBE a', 'dropInHold', {
    shutdown: { kind: 'destroy', phase: 3 },
  }),
  // Replicas confirm each write after the first event, if WAIT can still be sent.
  scenario('stream', 'RPUSH log #;RPUSH log #', 'announcedLagging', { noAcks: true }),
  scenario('stream', 'BLMOVE full taken LEFT RIGHT 1,RPUSH log #,end()', 'falseAlarm', {
    order: 'replies first',
  }),
  // The server has finished loading in the middle of a pipeline.
  scenario('stream', 'RPUSH log #^RPUSH log #', 'lagging loading'),
  // node-redis has given up on its connection.
  scenario('node-redis', 'RPUSH log #;UNSUBSCRIBE a', 'sudden', { shutdown: { kind: 'resolver', phase: 1 } }),
  // The server refuses the subscriptions of node-redis' handshake, but not the write behind them.
  scenario('node-redis', 'SUBSCRIBE a;GET none&RPUSH log #', 'drop busy', { resp3: true }),
  // node-redis writes a batch between the end of its socket and the error.
  scenario('node-redis', 'SCAN 0 COUNT 99,RPUSH log #&EVAL @read 1 log&LRANGE log 0 -1', 'luckyCrash', {
    order: 600728,
    split: 'merge',
    readReplicas: true,
  }),
  // A hold times out while a reply waits for the replicas, and the failover is then aborted.
  scenario('node-redis', 'RPUSH log #^RPUSH log #', 'announcedAbort', {
    inFlight: 'resend',
    slowReplica: true,
    noAcks: true,
    timeoutMs: 80,
  }),
  // The refusal of a write is lost, and the transaction behind it runs before the resend.
  scenario('ioredis', 'WATCH log,RPUSH log #,MULTI,RPUSH log #,EXEC', 'noReplicas dropInHold', {
    inFlight: 'resend',
    split: 'middle',
    warned: true,
  }),
  // Writes wait for a silent master, and time out there or in a hold.
  scenario('ioredis', 'RPUSH log #^RPUSH log #', 'longHang', { inFlight: 'harmless', timeoutMs: 200 }),
  scenario('ioredis', 'WATCH log;MULTI,RPUSH log #,EXEC;RPUSH log #', 'longHold', { timeoutMs: 80 }),
  scenario('node-redis', 'GET none~RPUSH log #', 'drop', { lateRoleCheck: true }),
  // A busy server refuses to restore the connection.
  scenario('ioredis', 'SELECT 1', 'sudden busy'),
  scenario('stream', 'CLIENT SETNAME me', 'sudden busy'),
  // A command that lacks its key is resent unchanged.
  scenario('ioredis', 'GET,RPUSH log #', 'luckyCrash', { inFlight: 'harmless' }),
  // A reply that was held back must not reach a destroyed client.
  scenario('node-redis', 'RPUSH log #', 'stalledHello', {
    split: 'merge',
    hasStalled: true,
    shutdown: { kind: 'destroy', phase: 2 },
  }),
  // Durable writes wait for a check once a WAIT has timed out.
  scenario('ioredis', 'RPUSH log #;MULTI;RPUSH log #;EXEC', 'lastingShortage drop', {
    inFlight: 'resend',
    durable: true,
  }),
  scenario('node-redis', 'RPUSH log #;RPUSH log #', 'shortage planned', { durable: true }),
  // A former master refuses a script only when it writes.
  scenario('stream', 'MULTI,EVALSHA @sha 1 log #,EXEC', 'demoted'),
  scenario('ioredis', 'MULTI,EVALSHA @sha 1 log #,EXEC', 'fewReplicas', { durable: true }),
  // A failover comes between the parts of a backlog.
  scenario('stream', 'RPUSH log #,LSET none 0 x,RPUSH log #,RPUSH log #,RPUSH log #', 'stalledHello', {
    durable: true,
    partBytes: 1,
  }),
  scenario('stream', 'GET none,GET none,LRANGE log 0 -1', 'killed', { split: 'overlap', partBytes: 1 }),
];
