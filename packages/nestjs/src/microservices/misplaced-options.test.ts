import { expect, test } from 'vitest';
import { sentinelTransport } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, db: 1 };
  expect(() => sentinelTransport(options)).toThrow('sentinelTransport({ … }, { db })');
});
