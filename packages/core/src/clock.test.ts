import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { expect, test, vi } from 'vitest';

// Each test compiles sources in a child process.
vi.setConfig({ testTimeout: 60_000 });

/** Runs a program in a child process and returns its output. */
async function run(source: string): Promise<string> {
  const args = ['--import=tsx', '--input-type=module', '--eval', source];
  const cwd = fileURLToPath(new URL('.', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd });
  return stdout.trim();
}

/** This needs a child process, because something always wakes the test runner's event loop. */
test('a deadline fires on time in an otherwise idle process', async () => {
  const nextMs = 2000;
  const tookMs = await run(`
    import { deadline } from './clock.ts';
    const next = setTimeout(() => {}, ${nextMs});
    const begun = performance.now();
    deadline(5, () => {
      console.log(performance.now() - begun);
      clearTimeout(next);
    });
  `);
  expect(Number(tookMs)).toBeLessThan(nextMs / 2);
});

test('a time that has passed causes no warning', async () => {
  const text = await run(`
    import { after, deadline, wait } from './clock.ts';
    process.on('warning', ({ name }) => name.startsWith('Timeout') && console.log(name));
    for (const start of [after, deadline, wait]) start(-1, () => {});
  `);
  expect(text).toBe('');
});

test('a resolver works under jsdom, whose timers are numbers and which has no setImmediate()', async () => {
  const text = await run(`
    globalThis.setTimeout = globalThis.setInterval = () => 1;
    delete globalThis.setImmediate;
    const { createResolver } = await import('./index.ts');
    const resolver = createResolver({ name: 'mymaster', sentinels: ['${closedAddress}'] });
    resolver.on('sentinel', async ({ state }) => {
      await resolver.close();
      console.log(state);
    });
  `);
  expect(text).toBe('lost');
});

test.each(['before', 'after'])(
  'callbacks still run if fake timers are installed %s the import',
  async (when) => {
    const fake = `
    process.nextTick = Object.assign(() => {}, { clock: {} });
    globalThis.queueMicrotask = () => {};
  `;
    const output = await run(`
    const real = process.nextTick;
    ${when === 'before' ? fake : ''}
    const { microtask, nextTick } = await import('./clock.ts');
    ${when === 'after' ? fake : ''}
    await Promise.all([new Promise(nextTick), new Promise(microtask)]);
    process.nextTick = real;
    console.log('done');
  `);
    expect(output).toBe('done');
  },
);
