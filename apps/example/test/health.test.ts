import { allowWarning } from '@switchmaster/test-support/warnings';
import { eventually } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runExampleApp, type RunningExample } from './helpers.ts';

let running: RunningExample;

beforeAll(async () => {
  // On a busy machine, the usual load would delay every PING beyond the health check's 500 ms.
  running = await runExampleApp({ replicas: 0, rate: 1 });
});

afterAll(() => running[Symbol.asyncDispose]());

/** The HTTP status and the statuses in the body. */
async function health(): Promise<{ readonly code: number; readonly status: string; readonly redis: string }> {
  const response = await fetch(`${running.example.url}/health`);
  const { status, details } = (await response.json()) as {
    readonly status: string;
    readonly details: { readonly redis: { readonly status: string } };
  };
  return { code: response.status, status, redis: details.redis.status };
}

const healthy = { code: 200, status: 'ok', redis: 'up' };
const unhealthy = { code: 503, status: 'error', redis: 'down' };

test.each(['kill', 'freeze'] as const)(
  '/health returns 503 after a %s that leaves no master, and 200 once it is back',
  async (fault) => {
    allowWarning(/^(The cache (is unavailable|has not connected)|A failover stream is still waiting)/);
    const { cluster } = running.example;
    const master = await cluster.master();
    await eventually(async () => expect(await health()).toEqual(healthy));
    await cluster[fault](master);
    await eventually(async () => expect(await health()).toEqual(unhealthy));
    await (fault === 'kill' ? cluster.restart(master) : cluster.thaw(master));
    await eventually(async () => expect(await health()).toEqual(healthy), { timeoutMs: 40_000 });
  },
);
