import type { Output } from '../output.ts';
import { wrap } from '../wrap.ts';
import type { Diagnosis } from './run-rules.ts';
import { headlineOf } from './headline.ts';
import { formatCounts } from './render.ts';
import type { Snapshot } from './snapshot.ts';
import { count } from './format.ts';

/** One master of several. */
export interface MasterReport {
  readonly snapshot: Snapshot;
  readonly findings: readonly Diagnosis[];
}

/** A paragraph for each master. Masters that take no writes come first. */
export function renderAll(all: readonly MasterReport[], { colors, width }: Output): string {
  const lines = all.map(({ snapshot, findings }) => {
    const { text, outage } = headlineOf(snapshot);
    const wrapped = wrap(`${snapshot.name}: ${text} ${formatCounts(findings)}`, width);
    return { isOut: outage !== undefined, said: outage ? wrapped.map(colors.red) : wrapped };
  });
  const out = lines.filter(({ isOut: isOutage }) => isOutage);
  const sum =
    out.length > 0
      ? `Nobody can write to ${out.length} of ${count(all.length, 'master')}.`
      : `Writes go on at all ${count(all.length, 'master')}.`;
  const sorted = [...out, ...lines.filter(({ isOut: isOutage }) => !isOutage)];
  const how = 'What is wrong with one of them, and what to do: --name and its name.';
  return [sum, '', ...sorted.flatMap(({ said: wrapped }) => wrapped), '', how].join('\n');
}
