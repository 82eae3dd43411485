import { expect, it } from 'vitest';
import * as opentelemetry from '../src/opentelemetry/index.ts';
import * as prometheus from '../src/prometheus/index.ts';

it('exports the released names', () => {
  expect(Object.keys(prometheus)).toEqual(['registerMetrics']);
  expect(Object.keys(opentelemetry)).toEqual(['instrument']);
});
