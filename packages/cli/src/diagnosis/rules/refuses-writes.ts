import { formatAddress } from '@switchmaster/core';
import { parseFields, toNumber } from '../../servers/replies.ts';
import { type Advice, runAt } from '../advice.ts';
import { bytes, count, duration } from '../../terminal/format.ts';
import { masterState } from '../../snapshot/master-state.ts';
import { isMasterOutdated, keyCount } from '../../snapshot/replication-history.ts';
import { recoveryAdvice } from '../recovery/advice.ts';
import { howToKeep, outdatedMasterAdvice } from '../recovery/outdated-master.ts';
import { linkDownMs, replicasByRecency } from '../recovery/newest-data.ts';
import { checkMasterDisk, checkReplicaDisks } from '../disk-errors.ts';
import { fromMaster, replicaMinimum } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { masterOf, type NodeSnapshot, type Snapshot, usedMemory } from '../../snapshot/snapshot.ts';

const nearlyFull = 0.9;
/** `INFO` rounds both the uptime and the time since a link went down to seconds. */
const roundingMs = 2000;

export const refusesWrites: Rule = {
  name: 'refuses-writes',
  summary:
    'A master that rejects or blocks writes, or soon will: out of memory, disk errors, too few replicas, paused, busy or loading.',
  evidence: [fromMaster('INFO'), replicaMinimum],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    const unavailable = master ? checkAvailability(master, snapshot) : [];
    const checks = [checkPause, checkMemory, checkMasterDisk, checkReplicas];
    const rejections = master?.role === 'master' ? checks.flatMap((check) => check(master, snapshot)) : [];
    const found = unavailable.length > 0 ? unavailable : rejections;
    // The end of an outage would crash these replicas, and the report of an outage shows only problems.
    return [...checkReplicaDisks(snapshot, isOutage(found, snapshot) ? 'problem' : 'warning'), ...found];
  },
};

function isOutage(aboutMaster: readonly Finding[], snapshot: Snapshot): boolean {
  const mayWork = ['healthy', 'unknown'].includes(masterState(snapshot));
  return !mayWork || aboutMaster.some(({ severity }) => severity === 'problem');
}

function problem({ address }: NodeSnapshot, state: string, why: string, todo: Advice | string): Finding {
  const about = [formatAddress(address)];
  return { severity: 'problem', what: `Master ${formatAddress(address)} ${state}.`, why, todo, about };
}

function checkAvailability(master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const state = masterState(snapshot);
  const why = 'The master accepts no writes until this operation has finished.';
  if (state === 'busy') return [problem(master, 'is busy running a script', why, killScript(master))];
  if (state === 'loading')
    return [problem(master, 'is loading its data from disk', why, whileLoading(master, snapshot))];
  if (state !== 'full') return [];
  return [
    problem(
      master,
      'has reached maxclients',
      'Existing connections still work, but new ones are rejected.',
      'Find the application that leaks connections and stop it. Then raise maxclients or set timeout.',
    ),
  ];
}

function killScript(master: NodeSnapshot): Advice {
  const kind = master.failure?.message.includes('FUNCTION KILL') ? 'FUNCTION' : 'SCRIPT';
  return {
    text: "Kill the script. If the reply is UNKILLABLE, the script has already written: wait for it, or fail over and lose the script's writes.",
    commands: runAt([master], [kind, 'KILL']),
    preconditions: [],
  };
}

/**
 * The snapshot has no position until it is loaded. Only a replica that was connected until the restart is certain to have
 * all of its data.
 */
function whileLoading({ config, info }: NodeSnapshot, snapshot: Snapshot): Advice | string {
  const [replica] = replicasByRecency(snapshot);
  if (!replica || config.get('appendonly') === 'yes')
    return `Wait about ${Math.max(1, toNumber(info.get('loading_eta_seconds')) ?? 0)} s.`;
  const gapMs = linkDownMs(replica) - 1000 * (toNumber(info.get('uptime_in_seconds')) ?? 0);
  const hadLink = linkDownMs(replica) >= 0;
  if (hadLink && gapMs <= roundingMs) return recoveryAdvice(snapshot);
  const state = hadLink ? `lost its link ${duration(gapMs)} before the master started` : 'has restarted too';
  return `Back up both nodes now: copy the master's file, and run BGSAVE at ${formatAddress(replica.address)} and copy its file. That replica ${state}, so either may have the newer data. To keep the master's, wait. ${howToKeep(snapshot, replica)}`;
}

function checkPause(master: NodeSnapshot): Finding[] {
  const why = 'Write commands block until the master resumes writes.';
  if (master.info.get('master_failover_state') === 'waiting-for-sync') {
    const text = 'Abort the FAILOVER, unless the replica is about to catch up.';
    const todo = { text, commands: runAt([master], ['FAILOVER', 'ABORT']) };
    return [problem(master, 'is running FAILOVER and waits for a replica to catch up', why, todo)];
  }
  if (!master.writesPaused) return [];
  return [
    problem(master, 'has paused writes (CLIENT PAUSE)', why, {
      text: 'Wait if a switchover is running. If one was killed, run "switchmaster repair".',
      question: 'Did another program pause writes and leave them paused?',
      commands: runAt([master], ['CLIENT', 'UNPAUSE']),
    }),
  ];
}

function checkMemory(master: NodeSnapshot): Finding[] {
  const { info } = master;
  const limit = toNumber(info.get('maxmemory')) ?? 0;
  const used = usedMemory(master);
  if (limit === 0 || used < nearlyFull * limit || canEvict(master)) return [];
  const usage = `uses ${bytes(used)} of its maxmemory of ${bytes(limit)}`;
  const why = 'Above the limit, it rejects every write that needs memory (OOM).';
  const raise = 'Raise the limit on every node with CONFIG SET maxmemory and CONFIG REWRITE';
  const finding =
    keyCount(master) === 0
      ? problem(master, `${usage}, and has no key to evict`, why, `${raise}, or lower repl-backlog-size.`)
      : problem(
          master,
          `${usage}, and cannot evict keys (maxmemory-policy ${info.get('maxmemory_policy')})`,
          why,
          `${raise}, lower repl-backlog-size, or delete keys. If all data is a cache, set maxmemory-policy to allkeys-lru instead.`,
        );
  return [{ ...finding, severity: used > limit ? 'problem' : 'warning' }];
}

/** Whether the node has a key that its policy may evict. The `volatile-*` policies evict only keys that have a TTL. */
export function canEvict({ info }: NodeSnapshot): boolean {
  const policy = info.get('maxmemory_policy') ?? '';
  if (policy === 'noeviction') return false;
  const evictable = policy.startsWith('volatile-') ? 'expires' : 'keys';
  const databases = [...info].filter(([field]) => /^db\d+$/.test(field));
  return databases.some(([, value]) => (toNumber(parseFields(value).get(evictable)) ?? 0) > 0);
}

function checkReplicas(master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  // INFO has this field only while min-replicas-to-write is at least 1.
  const inSync = toNumber(master.info.get('min_slaves_good_slaves'));
  const minimum = toNumber(master.config.get('min-replicas-to-write')) ?? 1;
  if (inSync === undefined || inSync >= minimum) return [];
  const state = `has ${count(inSync, 'replica')} in sync, but min-replicas-to-write requires ${minimum}`;
  const why = 'It rejects every write (NOREPLICAS).';
  if (isMasterOutdated(snapshot)) return [problem(master, state, why, outdatedMasterAdvice(snapshot))];
  const todo = {
    text: 'Bring the replicas back. The other findings say what is wrong with them. A lower setting also ends the outage, but a failover can then lose more writes.',
    question: 'Must writes resume before the replicas are back?',
    commands: runAt([master], ['CONFIG', 'SET', 'min-replicas-to-write', inSync]),
  };
  return [{ ...problem(master, state, why, todo), lacksReplicas: true }];
}
