import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, onTestFinished, vi } from 'vitest';
import type { StoreOptions } from '../src/index.ts';
import { longTimeouts } from './clients.ts';

/**
 * A master that the tests of a file share. It never fails over, and is empty at the start of each test. A test fails if
 * its stores leak a timer or a socket.
 */
export class SingleMaster {
  cluster!: Cluster;
  node!: ClusterNode;
  /** The process warnings of the current test. */
  warnings: string[] = [];

  constructor() {
    assertNoLeaksOf('cache-manager');
    beforeAll(async () => {
      this.cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
      this.node = await this.cluster.master();
    });
    afterAll(() => this.cluster.stop());
    beforeEach(async (context) => {
      await this.node.command('FLUSHALL');
      this.warnings = [];
      const warn = vi
        .spyOn(process, 'emitWarning')
        .mockImplementation((text) => void this.warnings.push(String(text)));
      // Runs after the test's own cleanup, in which a store may still warn.
      context.onTestFinished(() => warn.mockRestore());
    });
  }

  get url(): string {
    return `redis://${this.node.host}:${this.node.port}`;
  }

  options(overrides: StoreOptions = {}): StoreOptions {
    const { name, sentinels } = this.cluster;
    return {
      resolver: { name, sentinels },
      breaker: { retryMs: 20, maxRetryMs: 50 },
      ...longTimeouts,
      ...overrides,
    };
  }

  async keys(pattern: string = '*'): Promise<string[]> {
    return ((await this.node.command('KEYS', pattern)) as string[]).toSorted();
  }

  /** Makes the commands fail at once while `run` is running. */
  async denying<T>(commands: readonly string[], run: () => Promise<T>): Promise<T> {
    await this.node.command('ACL', 'SETUSER', 'default', ...commands.map((name) => `-${name}`));
    try {
      return await run();
    } finally {
      await this.node.command('ACL', 'SETUSER', 'default', '+@all');
    }
  }

  async whileDown(run: () => Promise<void>): Promise<void> {
    await this.cluster.kill(this.node);
    try {
      await run();
    } finally {
      await this.cluster.restart(this.node);
    }
  }
}

export function autoDisconnect<Store extends { disconnect(): unknown }>(store: Store): Store {
  onTestFinished(async () => void (await store.disconnect()));
  return store;
}
