import { setTimeout as sleep } from 'node:timers/promises';
import { enterSandbox, PodNetwork, RedisStatefulSet } from '@switchmaster/testing/kubernetes';
import { Command } from 'commander';
import { formatCount } from '../util/numbers.ts';
import { listOption, parseCommandLine } from '../util/options.ts';
import type { ClientStats } from './client-host.ts';
import { ClientProcess } from './client-process.ts';
import * as manifest from './manifest-scenarios.ts';
import { login, ManifestSet } from './manifest-set.ts';

type StatefulSet = RedisStatefulSet | ManifestSet;

interface Scenario<Pods extends StatefulSet> {
  readonly run: (set: Pods, network: PodNetwork) => Promise<void>;
  /** Whether the master is replaced gracefully, so that no write of a switchmaster client may be lost or fail. */
  readonly isPlanned: boolean;
  /** How far the DNS of the manifest's pods and of the application is behind. Default: only the application's is. */
  readonly dnsCacheMs?: number;
  /** The manifest that the first pods are created from. Default: the shipped one. */
  readonly firstManifest?: () => string;
}

/** How far the application's DNS is behind. This is the default TTL of CoreDNS' Kubernetes plugin. */
const dnsLagMs = 5000;
const writesPerSecond = 100;
/** Replication is asynchronous, so the last writes can vanish with the master. */
const maxLostInCrash = 5;

const chartScenarios: Readonly<Record<string, Scenario<RedisStatefulSet>>> = {
  'rolling-restart': {
    isPlanned: true,
    run: async (set) => {
      for (const ordinal of [2, 1, 0]) {
        await set.deletePod(ordinal);
        // The time to schedule and start the replacement.
        await sleep(3000);
        await set.startPod(ordinal);
        // Like `minReadySeconds`, this lets DNS caches expire before the next pod is deleted.
        await Promise.all([set.settled(), sleep(2 * dnsLagMs)]);
      }
    },
  },
  drain: { isPlanned: true, run: (set) => set.deletePod(0) },
  'vanishing-node': {
    isPlanned: false,
    run: async (set, network) => {
      const pod = await set.losePod(0);
      await sleep(3000);
      network.removeRecord(pod);
    },
  },
};

const manifestScenarios: Readonly<Record<string, Scenario<ManifestSet>>> = {
  'manifest-hook': { isPlanned: true, run: manifest.drain },
  'aborted-failover': { isPlanned: true, run: manifest.drainWithAbortedFailover },
  'manifest-update': { isPlanned: true, run: manifest.updateWithSlowSync },
  'manifest-password': {
    isPlanned: true,
    firstManifest: manifest.manifestWithoutPassword,
    run: manifest.addPassword,
  },
  'cached-dns-update': { isPlanned: true, dnsCacheMs: 30_000, run: manifest.rollingUpdate },
  'cached-dns-second-update': { isPlanned: true, dnsCacheMs: 30_000, run: manifest.updateAfterFailover },
  'manifest-cold-start': { isPlanned: false, run: manifest.crashAndColdStart },
  'manifest-late-master': { isPlanned: false, run: manifest.coldStartWithLateMaster },
  'manifest-empty-master': { isPlanned: false, run: manifest.coldStartWithEmptyMaster },
};

/** The client spec for each row of the table. */
const ourClients = {
  'switchmaster, ioredis': 'switchmaster-ioredis6',
  'switchmaster, node-redis': 'switchmaster-node-redis6-default',
  'switchmaster, GLIDE': 'switchmaster-valkey-glide',
  'switchmaster proxy': 'switchmaster-proxy',
};
const clients = { ...ourClients, 'plain ioredis': 'ioredis6', 'plain node-redis': 'node-redis6' };

const scenarioNames = Object.keys({ ...chartScenarios, ...manifestScenarios });
const options = parseCommandLine(
  new Command('chaos kubernetes')
    .description(
      'Simulates Kubernetes with network namespaces, and compares the switchmaster clients with the plain ones. Needs Linux and root.',
    )
    .addOption(
      listOption('--scenario <names>', 'scenarios to run', scenarioNames).default(scenarioNames, 'all'),
    ),
).opts<{ scenario: readonly string[] }>();

const [script = '', ...args] = process.argv.slice(1);
const network = await PodNetwork.start(await enterSandbox([script, 'chaos', 'kubernetes', ...args]));
const columns: (readonly ClientStats[])[] = [];
for (const name of options.scenario) {
  process.stderr.write(`Running ${name}…\n`);
  const [ofChart, ofManifest] = [chartScenarios[name], manifestScenarios[name]];
  if (ofChart) record(ofChart, await runScenario(name, ofChart, RedisStatefulSet.start(network, name)));
  if (ofManifest)
    record(
      ofManifest,
      await runScenario(
        name,
        ofManifest,
        ManifestSet.start(network, ofManifest.dnsCacheMs, ofManifest.firstManifest?.()),
      ),
    );
}
process.stdout.write(formatTable());
network[Symbol.dispose]();

function record(scenario: { isPlanned: boolean }, results: readonly ClientStats[]): void {
  columns.push(results);
  for (const { client, stats } of results) {
    if (stats.failed > 0) process.stderr.write(`  ${client}: ${stats.errors.slice(0, 3).join('; ')}\n`);
    const isTooLossy = scenario.isPlanned ? stats.lost + stats.failed > 0 : stats.lost > maxLostInCrash;
    if (client in ourClients && (isTooLossy || stats.hung > 0)) process.exitCode = 1;
  }
}

async function runScenario<Pods extends StatefulSet>(
  name: string,
  { run, dnsCacheMs = dnsLagMs }: Scenario<Pods>,
  starting: Promise<Pods>,
): Promise<ClientStats[]> {
  await using set = await starting;
  const app = await network.createPod(`${name}-app`, { dnsLagMs: dnsCacheMs });
  const access = { node: login, sentinel: login };
  const deployment = { name: set.name, sentinels: [set.service], address: await set.master(), access };
  // One process per client, so that one client cannot stall another.
  const processes = Object.entries(clients).map(([label, spec]) => ({
    specs: { [label]: spec },
    child: new ClientProcess(app.exec),
  }));
  const forEach = <T>(action: (child: ClientProcess) => Promise<T>): Promise<T[]> =>
    Promise.all(processes.map(({ child }) => action(child)));
  try {
    await Promise.all(processes.map(({ child, specs }) => child.connect(specs, deployment)));
    await forEach((child) => child.call('start', name, writesPerSecond));
    await forEach((child) => child.call('more', writesPerSecond));
    await run(set, network);
    const master = await set.master();
    // A client that does not recover within this call's 30 s shows up with hung writes.
    await forEach((child) => child.call('more', 5 * writesPerSecond).catch(() => {}));
    await forEach((child) => child.call('stop', 2000));
    return (await forEach((child) => child.verify(master, login.password))).flat();
  } finally {
    await forEach((child) => child[Symbol.asyncDispose]());
  }
}

function formatTable(): string {
  const rows = [
    ['lost / failed writes / write downtime', ...options.scenario],
    ['---', ...options.scenario.map(() => '---')],
    ...Object.keys(clients).map((client, i) => [client, ...columns.map((results) => formatCell(results[i]))]),
  ];
  return rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

function formatCell(result: ClientStats | undefined): string {
  if (!result) return '';
  const { lost, failed, hung } = result.stats;
  const downtime = hung > 0 ? 'over 30 s' : `${(result.downtimeMs / 1000).toFixed(2)} s`;
  return `${formatCount(lost)} / ${formatCount(failed)} / ${downtime}`;
}
