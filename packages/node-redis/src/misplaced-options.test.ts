import { expect, test } from 'vitest';
import { createClient, createClientPool } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, database: 1, RESP: 3 };
  expect(() => createClient(options)).toThrow('createClient({ … }, { database, RESP })');
  expect(() => createClientPool(options)).toThrow('createClientPool({ … }, { database, RESP })');
});
