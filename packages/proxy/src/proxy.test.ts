import { expect, test } from 'vitest';
import { createProxy } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', async () => {
  const options = { ...deployment, listen: 0, durable: {} };
  await expect(createProxy(options, undefined as never)).rejects.toThrow(
    'createProxy({ … }, { listen, durable })',
  );
  await expect(createProxy(deployment, options)).rejects.toThrow('createProxy({ name, sentinels }, { … })');
});

test('a database in the URL is refused, because each client selects its own', async () => {
  await expect(createProxy('redis://127.0.0.1:1/2', { listen: 0 })).rejects.toThrow('the database 2');
});
