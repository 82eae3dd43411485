import { EventEmitter } from 'node:events';
import type { Resolver } from '@switchmaster/core';
import { expect, test, vi } from 'vitest';
import type { Output } from '../../terminal/output.ts';
import { GuardLog } from './log.ts';

const [a, b] = ['a', 'b'].map((host) => ({ host, port: 6379 }));

test.each([
  ['writes may have been lost: the old master a:6379 has 136 bytes that the new master lacks', b, 136],
  ['no writes lost', b, 0],
  ['unknown whether writes were lost with the old master a:6379', b, undefined],
  ['the master a:6379 restarted, and may have lost writes', a, undefined],
])('logs the final result: %s', (text, to, bytes) => {
  const resolver = Object.assign(new EventEmitter(), { name: 'mymaster' });
  const output = { text: vi.fn<Output['text']>(), json: vi.fn<Output['json']>() };
  void new GuardLog(resolver as unknown as Resolver, output as unknown as Output);
  const event = { name: 'mymaster', from: a, to, bytes, final: true, at: 0 };
  resolver.emit('loss', { ...event, final: false });
  resolver.emit('loss', event);
  expect(output.text.mock.calls).toEqual([[`1970-01-01T00:00:00.000Z mymaster: ${text}`]]);
  expect(output.json.mock.calls).toEqual([[{ type: 'loss', ...event }]]);
});
