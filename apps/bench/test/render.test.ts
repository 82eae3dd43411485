import { describe, expect, test } from 'vitest';
import { type Outcome, renderOutcomes, renderSummary } from '../src/demo/outcome.ts';
import { renderView } from '../src/demo/render.ts';
import type { View } from '../src/demo/view.ts';
import { createColors } from '../src/util/terminal.ts';

const plain = createColors(false);
const widths = [79, 119];

const names = ['switchmaster-ioredis', 'ioredis', 'switchmaster-node-redis', 'node-redis'];
const view: View = {
  title: 'planned failover',
  action: 'SENTINEL FAILOVER',
  stage: 'verifying acknowledged writes',
  window: { from: -1000, to: 18_000 },
  now: undefined,
  clients: names.map((name) => ({
    name,
    marks: [
      { at: -500, outcome: 'persisted' },
      { at: 5000, outcome: 'lost' },
    ],
    note: '0 lost, pause 3,812 ms',
    status: 'good',
  })),
  timeline: [
    { atMs: 0, source: 'fault', text: 'SENTINEL FAILOVER of 127.0.0.1:25367' },
    { atMs: 11_205, source: 'sentinels', text: '+switch-master to 127.0.0.1:23788, 3 of 3' },
  ],
};

const outcomes = names.map((client): Outcome => ({
  client,
  fault: 'failover',
  acked: 13_630,
  lost: client === 'ioredis' ? 11_044 : 0,
  failed: client === 'node-redis' ? 7 : 0,
  hung: 0,
  longestGapMs: 11_912,
  promotedMs: 200,
  announcedMs: 1200,
  heldMs: 130,
  movedMs: 205,
  firstWriteMs: 206,
  superseded: false,
  errors: {},
}));
const frozen = outcomes.map((outcome): Outcome => ({ ...outcome, fault: 'freeze', superseded: true }));

describe.each(widths)('in %i columns', (width) => {
  test.each([
    ['a run', renderView(view, width, plain)],
    ['the table', renderOutcomes([...outcomes, ...frozen], width, plain)],
    ['the summary', renderSummary(outcomes)],
  ])('%s fits', (_, text) => {
    expect(text.split('\n').filter((line) => line.length > width)).toEqual([]);
  });
});

test('the summary is one sentence about the first fault', () => {
  const killed = outcomes.map((outcome): Outcome => ({ ...outcome, fault: 'kill', lost: 2 }));
  expect(renderSummary([...outcomes, ...killed])).toBe(
    'The planned failover lost 0 of 27,260 acknowledged writes with switchmaster,\n' +
      'and 11,044 of 27,260 acknowledged writes without switchmaster.',
  );
  expect(renderSummary(killed.slice(0, 1))).toBe(
    'The killed master lost 2 of 13,630 acknowledged writes with switchmaster.',
  );
});

test('a second failover marks its rows, and leaves the summary alone', () => {
  const lines = renderOutcomes([...outcomes, ...frozen], 79, plain).split('\n');
  const marked = lines.filter((line) => line.includes(' * '));
  expect(marked).toHaveLength(frozen.length);
  expect(marked[0]).toContain('freeze');
  expect(lines.at(-1)).toMatch(/^\* .*second failover.*short timeouts\.$/);
  expect(renderOutcomes(outcomes, 79, plain)).not.toContain('*');
  expect(renderSummary([...outcomes, ...frozen])).toBe(renderSummary(outcomes));
});
