import { describe, expect, test } from 'vitest';
import { parseProxyOptions } from './options.ts';

describe.each(['status', 'replicas'] as const)('`%s`', (option) => {
  test.each([
    { listen: '0.0.0.0:6379', value: 9000, host: '0.0.0.0' },
    { listen: '[::]:6379', value: '9000', host: '::' },
    { listen: 6379, value: 9000, host: '127.0.0.1' },
    { listen: '/run/redis.sock', value: 9000, host: '127.0.0.1' },
    { listen: '0.0.0.0:6379', value: '127.0.0.1:9000', host: '127.0.0.1' },
  ])('$value binds to $host if `listen` is $listen', ({ listen, value, host }) => {
    expect(parseProxyOptions({ listen, [option]: value })[option]).toEqual({ host, port: 9000 });
  });
});
