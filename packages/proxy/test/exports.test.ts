import { exportsOf } from '@switchmaster/test-support/exports';
import { expect, onTestFinished, test } from 'vitest';
import { openStatus } from '../src/index.ts';
import { portOf } from './support.ts';

/** A released name must never be removed. */
const entries: [file: string, released: string[], added: string[]][] = [
  [
    'index.ts',
    [
      'CloseOptions',
      'CreatedProxy',
      'Figures',
      'Listen',
      'Place',
      'Proxy',
      'ProxyOptions',
      'Status',
      'StatusSubject',
      'createProxy',
      'openStatus',
    ],
    ['BoundAddress', 'HealthServer', 'HealthSource', 'ListenAddress', 'ProxyStats', 'startHealthServer'],
  ],
];

test.each(entries)('%s exports the released names and the listed additions', (file, released, added) => {
  expect(exportsOf(new URL(`../src/${file}`, import.meta.url))).toEqual([...released, ...added].sort());
});

/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
test('openStatus() works with the released member names', async () => {
  const status = await openStatus(0, { obstacle: () => 'warming up', metrics: () => '' });
  onTestFinished(() => status.close());
  const response = await fetch(`http://127.0.0.1:${portOf(status.place).port}/readyz`);
  expect([response.status, await response.text()]).toEqual([503, 'warming up\n']);
});
