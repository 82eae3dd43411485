import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { at } from '@switchmaster/test-support/at';
import { type Address, eventually, startCluster } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';

const manifest = await readFile(new URL('../../docs/kubernetes/redis.yaml', import.meta.url), 'utf8');
const script = (name: string): string =>
  new RegExp(`${name}\\.sh: \\|\\n((?: {4}.*\\n)+)`).exec(manifest)?.[1] ?? 'exit 2';
const hook = script('stop');
const sh = async (text: string): Promise<string> => (await promisify(execFile)('sh', ['-c', text])).stdout;
const isLinux = process.platform === 'linux';

/** All nodes share one host here, so the port identifies the pod. */
function inPod(text: string, name: string, node: Address, sentinel: Address): string {
  return text
    .replace('$(hostname).redis', String(node.port))
    .replaceAll('-p 6379', `-h ${node.host} -p ${node.port}`)
    .replaceAll('-p 26379', `-h ${sentinel.host} -p ${sentinel.port}`)
    .replaceAll('mymaster', name);
}

it.runIf(isLinux).each([
  { sentinels: 2, period: 7, leader: "another pod's sentinel" },
  { sentinels: 1, period: 1_000_007, leader: 'its own sentinel if there is no other' },
])(
  "the manifest's preStop hook fails over only in the master's pod, at $leader, and waits for the end",
  async ({ sentinels, period }) => {
    await using cluster = await startCluster({ replicas: 1, sentinels });
    const sentinel = at(cluster.sentinelHandles, 0);
    const leader = at(cluster.sentinelHandles, sentinels - 1);
    const reportedPort = async (): Promise<unknown> =>
      sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', cluster.name);
    const old = await cluster.master();
    const replica = at(
      cluster.nodes.filter((node) => node !== old),
      0,
    );
    const runInPodOf = (port: number): Promise<unknown> =>
      sh(inPod(hook, cluster.name, { host: old.host, port }, sentinel));
    await old.command('CONFIG', 'SET', 'repl-ping-replica-period', period);

    const pauses = async (): Promise<number> =>
      JSON.stringify(await old.command('SLOWLOG', 'GET', 10_000)).split('"PAUSE","2000","WRITE"').length - 1;
    await old.command('CONFIG', 'SET', 'slowlog-max-len', 10_000);
    await old.command('CONFIG', 'SET', 'slowlog-log-slower-than', 0);

    await runInPodOf(replica.port);
    expect(await reportedPort()).toContain(String(old.port));

    await Promise.all([runInPodOf(old.port), runInPodOf(old.port)]);
    expect(await reportedPort()).toContain(String(replica.port));
    expect(JSON.stringify(await leader.command('SENTINEL', 'MASTER', cluster.name))).not.toContain(
      'failover_in_progress',
    );
    // Only the hook whose failover was accepted pauses writes.
    expect(await pauses()).toBe(1);
    expect(leader.process.logTail(100)).toContain('+promoted-slave');
    expect(await old.command('CONFIG', 'GET', 'repl-ping-replica-period')).toContain('1000007');
  },
);

it.runIf(isLinux)(
  'a replica that is still synchronizing is not ready, and the hook does not promote it',
  async () => {
    await using cluster = await startCluster({ replicas: 1, sentinels: 1 });
    const [master, replica] = [at(cluster.nodes, 0), at(cluster.nodes, 1)];
    const sentinel = at(cluster.sentinelHandles, 0);
    const probe = (node: Address): Promise<string> =>
      sh(inPod(script('synchronized'), cluster.name, node, sentinel));
    await master.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
    await master.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 600);
    // The replica gets a new replication ID, and so needs a full synchronization.
    await replica.command('REPLICAOF', 'NO', 'ONE');
    await replica.command('REPLICAOF', master.host, master.port);
    await eventually(async () => expect(await master.command('INFO')).toContain('state=wait_bgsave'));

    await probe(master);
    await expect(probe(replica)).rejects.toMatchObject({ code: 1 });
    await sh(inPod(hook.replace('seq 25', 'seq 1'), cluster.name, master, sentinel));
    expect(sentinel.process.logTail(100)).not.toContain('+try-failover');

    await master.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 0);
    await eventually(() => probe(replica));
  },
);

it.runIf(isLinux).each([
  { role: 'master', retries: 25 },
  { role: 'slave', retries: 0 },
])('if no sentinel replies, the hook of a $role retries $retries times', async ({ role, retries }) => {
  const fakes = `timeout() { case $* in *ROLE) echo ${role} ;; esac; }; sleep() { printf .; }`;
  expect(await sh(`${fakes}\n${hook}`)).toHaveLength(retries);
});

/** Runs one attempt of the hook in the master's pod. `tilt` has the `sentinel_tilt` of each sentinel that replies. */
function attemptFailover(tilt: Readonly<Record<string, number | undefined>>, args = ''): Promise<string> {
  const infos = Object.entries(tilt).map(
    ([port, value]) => `*'-p ${port} INFO sentinel') echo sentinel_tilt:${value} ;;`,
  );
  const fakes = `
    set -- ${args}; exec 3>&1
    hostname() { echo redis-0; }
    sleep() { echo waits; }
    timeout() { case $* in
      ${infos.join(' ')}
      *SENTINELS*) printf '%s\\n' ip redis-1 port 1 ip redis-2 port 2 ;;
      *'SENTINEL MASTER'*) echo redis-0.redis ;;
      *replication) echo state=online ;;
      *FAILOVER*) echo "$*" >&3 ;;
    esac; }`;
  return sh(`${fakes}\n${hook.replace('seq 25', 'seq 1')}`);
}

it.runIf(isLinux).each([
  { tilt: { 1: 0, 2: 0, 26_379: 0 }, port: 1 },
  { tilt: { 1: 1, 2: 0, 26_379: 0 }, port: 2 },
  { tilt: { 1: 1, 2: 1, 26_379: 0 }, port: 26_379 },
  { tilt: { 2: 1, 26_379: 1 }, port: 2 },
])('the hook prefers a leader that is not in TILT: $tilt', async ({ tilt, port }) => {
  expect(await attemptFailover(tilt)).toContain(`-p ${port} SENTINEL FAILOVER`);
});

it.runIf(isLinux)("only the node's container starts the failover", async () => {
  const [node, sentinel] = [...manifest.matchAll(/stop\.sh,?(.*)\]/g)].map(([, args]) => args);
  expect(await attemptFailover({ 1: 0 }, node)).toContain('SENTINEL FAILOVER');
  expect(await attemptFailover({ 1: 0 }, sentinel)).toBe('waits\n');
});

// Other pods can have a replaced pod's old address for 45 s: 30 s in a DNS cache, and 15 s until a sentinel reconnects.
it.runIf(isLinux).each([
  { role: 'master', loading: 1, uptime: 900, isReady: false },
  { role: 'master', uptime: 0, isReady: true },
  { role: 'slave', uptime: 45, isReady: false },
  { role: 'slave', uptime: 60, isReady: true },
  { role: 'slave', volume: 'new', uptime: 45, isReady: false },
  { role: 'slave', isKnown: false, uptime: 45, isReady: false },
  { role: 'slave', volume: 'new', isKnown: false, uptime: 0, isReady: true },
])(
  'the startup probe: %j',
  async ({ role, loading = 0, volume = 'used', isKnown = true, uptime, isReady }) => {
    const folder = await mkdtemp(join(tmpdir(), 'switchmaster-volume-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const info = `uptime_in_seconds:${uptime} loading:${loading} async_loading:0 role:${role} master_link_status:up`;
    const fakes = `
    cd '${folder}' && touch ${volume === 'used' ? 'started' : 'lost+found'} || exit
    hostname() { echo redis-0; }
    sh() { echo redis-1.redis; }
    timeout() { case $* in *PING) echo PONG ;; *REPLICAS*) echo redis-${isKnown ? 0 : 2}.redis ;; esac; }`;
    const start = script('redis').replace('exec ', ': ');
    const probe = script('synchronized').replace(
      'redis-cli -p 6379 INFO',
      String.raw`printf '%s\r\n' ${info}`,
    );
    const scripts = `${start}\n(${probe})`.replaceAll('/data', '.');
    expect(await sh(`${fakes}\n${scripts}; echo $?`)).toBe(isReady ? '0\n' : '1\n');
  },
);

// Each view is the config epoch and the master of one running sentinel.
it.runIf(isLinux).each([
  { hasData: false, views: [], result: 'redis-0.redis' },
  { hasData: false, views: ['1 redis-2'], result: 'redis-2.redis' },
  { hasData: true, views: [], result: 'waits' },
  { hasData: true, views: ['0 redis-0'], result: 'waits' },
  { hasData: true, views: ['9 redis-0', '10 redis-2'], result: 'redis-2.redis' },
  { hasData: true, views: ['1 redis-2', '2 redis-1', '1 redis-2'], result: 'redis-1.redis' },
])('master.sh with data: $hasData and the views $views: $result', async ({ hasData, views, result }) => {
  const replies = views.map((view, pod) => {
    const [epoch, master] = view.split(' ');
    return `redis-${pod}*MASTER) echo config-epoch; echo ${epoch} ;; redis-${pod}*) echo ${master}.redis ;;`;
  });
  const text = script('master')
    .replace(/query\(\) .*/, () => `query() { case $1$2 in ${replies.join(' ')} esac; }`)
    .replace('/data/started', hasData ? '/' : "''")
    .replace('sleep 1', 'echo waits && exit');
  expect(await sh(text)).toBe(`${result}\n`);
});

const asMaster = /^redis-server \.\/redis\.conf (?!.*--replicaof)/;
const asReplica = /^redis-server \.\/redis\.conf .*--replicaof redis-1\.redis/;

// The script runs in redis-0. `replicas` has the number that each running sentinel knows. `seconds` pass during the first wait.
it.runIf(isLinux).each([
  { name: 'the master starts with its data', master: 0, file: 'appendonlydir', last: asMaster },
  { name: 'the master starts with data of Redis 6', master: 0, file: 'appendonly.aof', last: asMaster },
  { name: 'the first master starts empty', master: 0, replicas: [0, 0, 0], last: asMaster },
  { name: 'an empty master waits for every sentinel', master: 0, replicas: [0, 0], last: /would erase/ },
  { name: 'an empty master with replicas waits', master: 0, seconds: 900, last: /would erase/ },
  { name: 'an operator ends the wait', master: 0, operator: 'touch start-now', last: asMaster },
  { name: 'an old start-now has no effect', master: 0, file: 'start-now', last: /would erase/ },
  { name: 'a replica follows a running master', ping: 'PONG', last: asReplica },
  { name: 'a replica follows a loading master', ping: 'LOADING', last: asReplica },
  { name: 'a replica waits for the master', file: 'appendonlydir', seconds: 299, last: /up to 1 s/ },
  { name: 'a replica starts after five minutes', file: 'appendonlydir', seconds: 300, last: asReplica },
  { name: 'an empty replica keeps waiting', seconds: 900, last: /must not be promoted/ },
])('redis.sh: $name', async (row) => {
  const { master = 1, file = 'started', replicas = [0, 2, 0], ping = '', seconds = 1, operator = ':' } = row;
  const volume = await mkdtemp(join(tmpdir(), 'switchmaster-volume-'));
  onTestFinished(() => rm(volume, { recursive: true }));
  const infos = replicas.map((count, pod) => `*redis-${pod}*INFO*) echo ,slaves=${count}, ;;`);
  const fakes = `
    cd '${volume}' && touch ${file} && now=0 || exit
    hostname() { echo redis-0; }
    sh() { echo redis-${master}.redis; }
    timeout() { case $* in ${infos.join(' ')} *' 6379 PING') echo ${ping} ;; esac; }
    date() { echo $now; }
    sleep() { [ $now = 0 ] || exit 0; now=${seconds}; ${operator}; }`;
  const output = await sh(`${fakes}\n${script('redis').replaceAll('/data', '.').replace('exec ', 'echo ')}`);
  const last = output.trim().split('\n').at(-1);
  expect(last).toMatch(row.last);
  // The script either starts the server, or says how to end the wait.
  expect(last).toMatch(/^redis-server |touch \.\/start-now$/);
});

it('all Helm values that remove the sync delay also enable the append-only file', async () => {
  const page = await readFile(new URL('../../docs/reference/helm.md', import.meta.url), 'utf8');
  const blocks = page.split('```').filter((block) => /^yaml.*repl-diskless-sync-delay/s.test(block));
  expect(blocks.length).toBeGreaterThan(0);
  for (const block of blocks) expect(block).toMatch(/^ +(- )?appendonly( yes|: 'yes')/m);
});
