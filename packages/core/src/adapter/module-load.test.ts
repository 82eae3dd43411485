import Module from 'node:module';
import { expect, test, vi } from 'vitest';
import { onModuleLoad } from './module-load.ts';

test('does not throw under Jest, which refuses `registerHooks()`', () => {
  using registerHooks = vi.spyOn(Module, 'registerHooks').mockImplementation(() => {
    throw new Error('module.registerHooks() is not supported in Jest');
  });
  expect(() => onModuleLoad(['library'], 'index.js', () => {})).not.toThrow();
  expect(registerHooks).toHaveBeenCalledOnce();
});
