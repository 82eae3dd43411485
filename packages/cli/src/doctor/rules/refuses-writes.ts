import { formatAddress } from '@switchmaster/core';
import { type Advice, runAt } from '../advice.ts';
import { masterState } from '../outage.ts';
import { parseFields, toNumber } from '../../replies.ts';
import type { Finding, Rule } from '../rule.ts';
import { masterOf, type NodeSnapshot, type Snapshot } from '../snapshot.ts';
import { replicasByOffset, recoveryAdvice } from '../recovery-advice.ts';
import { bytes, count } from '../format.ts';

const nearlyFull = 0.9;

export const refusesWrites: Rule = {
  name: 'refuses-writes',
  summary:
    'A master that refuses writes (memory is full, nothing can be saved, replicas are missing, it is busy or loads), or soon will.',
  check(snapshot) {
    const master = masterOf(snapshot);
    const occupied = master ? aboutOccupation(master, snapshot) : [];
    if (occupied.length > 0) return occupied;
    return master?.role === 'master'
      ? [...aboutMemory(master), ...aboutSnapshots(master), ...aboutLog(master), ...aboutReplicas(master)]
      : [];
  },
};

const occupations = {
  busy: 'runs a script, and answers nothing else',
  loading: 'loads its data from the disk',
  full: 'takes no more connections (maxclients)',
};

/** Answers come, and no write goes through. */
function aboutOccupation(master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const state = masterState(snapshot);
  if (state !== 'busy' && state !== 'loading' && state !== 'full') return [];
  return [
    {
      severity: 'problem',
      what: `The master ${formatAddress(master.address)} ${occupations[state]}.`,
      why:
        state === 'full'
          ? 'Clients that are connected go on. Whoever has to connect anew cannot write.'
          : 'Until that is over, nothing can be written.',
      todo: ending(state, master, snapshot),
      about: [formatAddress(master.address)],
    },
  ];
}

function ending(state: keyof typeof occupations, master: NodeSnapshot, snapshot: Snapshot): Advice | string {
  if (state === 'full')
    return 'Find the application that opens connections and does not close them, and stop it: the node lets in nobody else, not even to look. Afterwards raise maxclients, or set timeout.';
  if (state === 'busy') {
    const kind = master.failure?.message.includes('FUNCTION KILL') ? 'FUNCTION' : 'SCRIPT';
    return {
      text: 'End the script. If it has written already, the answer is UNKILLABLE: then only patience or a failover helps, and a failover drops what the script has written.',
      commands: runAt([master], [kind, 'KILL']),
      preconditions: [],
    };
  }
  const seconds = toNumber(master.info.get('loading_eta_seconds')) ?? 0;
  const isComplete = master.config.get('appendonly') === 'yes';
  if (isComplete || replicasByOffset(snapshot).length === 0)
    return `Wait: it has about ${Math.max(1, seconds)} s to go.`;
  return recoveryAdvice(snapshot);
}

function aboutMemory(master: NodeSnapshot): Finding[] {
  const limit = toNumber(master.info.get('maxmemory')) ?? 0;
  const counted =
    (toNumber(master.info.get('used_memory')) ?? 0) -
    (toNumber(master.info.get('mem_not_counted_for_evict')) ?? 0);
  if (limit === 0 || counted < nearlyFull * limit || canEvict(master)) return [];
  const isFull = counted > limit;
  const where = formatAddress(master.address);
  return [
    {
      severity: isFull ? 'problem' : 'warning',
      what: `The master ${where} uses ${bytes(counted)} of the ${bytes(limit)} that maxmemory allows, and has nothing to evict (maxmemory-policy ${master.info.get('maxmemory_policy')}).`,
      why: isFull
        ? 'It refuses every write that takes memory (OOM).'
        : 'When that is used up it refuses every write (OOM).',
      todo: 'Delete what is not needed, or CONFIG SET maxmemory to more on every node, and CONFIG REWRITE. Where all of it is a cache: CONFIG SET maxmemory-policy allkeys-lru on every node.',
      about: [where],
    },
  ];
}

/** With `volatile-…` only keys that expire are evicted. */
function canEvict({ info }: NodeSnapshot): boolean {
  const policy = info.get('maxmemory_policy') ?? '';
  if (!policy.startsWith('volatile-')) return policy !== 'noeviction';
  const databases = [...info].filter(([field]) => /^db\d+$/.test(field));
  return databases.some(([, value]) => (toNumber(parseFields(value).get('expires')) ?? 0) > 0);
}

function aboutSnapshots(master: NodeSnapshot): Finding[] {
  const { info, config } = master;
  const stops = config.get('stop-writes-on-bgsave-error') === 'yes' && Boolean(config.get('save'));
  if (info.get('rdb_last_bgsave_status') !== 'err' || !stops) return [];
  return [
    {
      severity: 'problem',
      what: `The last snapshot of the master ${formatAddress(master.address)} failed.`,
      why: 'Until one succeeds it refuses every write (MISCONF).',
      todo: {
        text: 'The reason is in its log: a full disk, as a rule, or a folder that it may not write to. Mend that. Then have a snapshot made: writes go on when it succeeds.',
        commands: runAt([master], ['BGSAVE']),
      },
      about: [formatAddress(master.address)],
    },
  ];
}

function aboutLog({ info, address }: NodeSnapshot): Finding[] {
  if (info.get('aof_enabled') !== '1' || info.get('aof_last_write_status') !== 'err') return [];
  return [
    {
      severity: 'problem',
      what: `The master ${formatAddress(address)} cannot write its append-only file.`,
      why: 'Until it can, it refuses every write (MISCONF).',
      todo: 'The reason is in its log: a full disk, as a rule. It tries again by itself once a second.',
      about: [formatAddress(address)],
    },
  ];
}

function aboutReplicas(node: NodeSnapshot): Finding[] {
  const { info, config, address } = node;
  const minimum = toNumber(config.get('min-replicas-to-write')) ?? 0;
  const linked = toNumber(info.get('min_slaves_good_slaves')) ?? minimum;
  if (linked >= minimum) return [];
  const where = formatAddress(address);
  return [
    {
      severity: 'problem',
      what: `The master ${where} has ${count(linked, 'replica')} that ${linked === 1 ? 'keeps' : 'keep'} up, and min-replicas-to-write asks for ${minimum}.`,
      why: 'Until there are as many it refuses every write (NOREPLICAS).',
      todo: {
        text: `Bring the replicas back: other findings say what is wrong with them. If that takes long, lower the setting: writes go on at once.`,
        commands: runAt([node], ['CONFIG', 'SET', 'min-replicas-to-write', linked]),
      },
      about: [where],
    },
  ];
}
