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
