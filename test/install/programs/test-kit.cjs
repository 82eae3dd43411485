// A test file for Jest and Vitest. The test kit must work inside the runner's sandbox.

const load = process.env.RUNNER === 'vitest' ? (name) => import(name) : require;

test('the test kit starts a cluster, and fails it over', async () => {
  const { startCluster } = await load('@switchmaster/testing');
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  try {
    const before = await cluster.master();
    await cluster.failover();
    const after = await cluster.masterAfter(before);
    expect(after.port).not.toBe(before.port);
    expect(await after.command('SET', 'key', 'value')).toBe('OK');
  } finally {
    // This is the method that a compiled `await using` calls.
    await cluster[Symbol.asyncDispose]();
  }
});
