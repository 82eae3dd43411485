import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { connectRedis, eventually, serverBinary } from '@switchmaster/testing';
import { expectLine } from './expect.ts';
import { TempProject } from './temp-project.ts';
import { extract } from './docs.ts';
import { freePort, start } from './run.ts';

type Container = 'redis' | 'sentinel';
type Ports = Readonly<Record<Container, number>>;

const password = 'secret';

/** Runs the start scripts of the Kubernetes manifest, and expects a master, two replicas and a quorum. */
export async function expectPods(): Promise<void> {
  await using project = await TempProject.create();
  const ports = { redis: await freePort(), sentinel: await freePort() };
  const running: AsyncDisposable[] = [];
  const expectReply = async (port: number, command: string, text: string): Promise<void> => {
    const query = async (): Promise<void> => {
      using client = await connectRedis({ host: '127.77.0.1', port, password });
      expectLine(JSON.stringify(await client.command(...command.split(' '))), text);
    };
    await eventually(query, { intervalMs: 200, timeoutMs: 60_000 });
  };
  try {
    for (const name of ['master', 'password'] as const)
      await project.write(`${name}.sh`, scriptOf(name, ports));
    for (const pod of ['127.77.0', '127.77.1', '127.77.2']) {
      for (const container of ['redis', 'sentinel'] as const) {
        const volume = join(project.path, `${container}-${pod}`);
        await mkdir(volume);
        const script = scriptOf(container, ports).replaceAll('$(hostname)', pod);
        running.push(
          start(`${script} --bind ${pod}.1 --port ${ports[container]}`, volume, { REDISCLI_AUTH: password }),
        );
      }
      await expectReply(ports.sentinel, 'PING', 'PONG');
    }
    await expectReply(ports.redis, 'INFO replication', 'min_slaves_good_slaves:2');
    await expectReply(ports.sentinel, 'SENTINEL CKQUORUM mymaster', 'OK 3');
  } finally {
    for (const server of running) await server[Symbol.asyncDispose]();
  }
}

/**
 * Extracts a script from the manifest, mapping the pod `redis-N.redis` to the loopback address `127.77.N.1`.
 */
function scriptOf(name: Container | 'master' | 'password', ports: Ports): string {
  return extract('docs/kubernetes/redis.yaml', new RegExp(`${name}\\.sh: \\|\\n((?: {4}.*\\n)+)`))
    .replaceAll(/^ {4}/gm, '')
    .replaceAll(/redis-(\d)\.redis|(?<=-h )sentinel/g, (_, pod: string = '0') => `127.77.${pod}.1`)
    .replaceAll('.redis', '.1')
    .replaceAll(/\b2?6379\b/g, (port) => String(port === '6379' ? ports.redis : ports.sentinel))
    .replaceAll('/data', '.')
    .replaceAll('/start/', '../')
    .replace('redis-server', serverBinary())
    .trimEnd();
}
