import type { Output } from '../../terminal/output.ts';
import { pauseOf } from '../../temporary-settings/pause/state.ts';
import { bulletList, wrap } from '../../terminal/wrap.ts';
import { count, list } from '../../terminal/format.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { formatCounts } from './render.ts';
import type { Diagnosis } from '../../diagnosis/run-rules.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/** The doctor's result for one master. */
export interface MasterReport {
  readonly snapshot: Snapshot;
  readonly findings: readonly Diagnosis[];
}

/** A summary and one paragraph per master: outages first, then unknown states. It lists the findings of named rules. */
export function renderAll(
  all: readonly MasterReport[],
  { colors, width }: Output,
  areRulesNamed = false,
): string {
  const paragraphs = all.map(({ snapshot, findings }) => {
    const { text, writable } = headlineOf(snapshot);
    const lines = wrap(`${snapshot.name}: ${text} ${formatCounts(findings)}`, width);
    const named = areRulesNamed ? findings.map(({ rule, what }) => `${rule}: ${what}`) : [];
    return {
      writable,
      lines: [...(writable === false ? lines.map(colors.red) : lines), ...bulletList(named, width)],
    };
  });
  const [down = [], unknown = [], up = []] = [false, undefined, true].map((state) =>
    paragraphs.filter(({ writable }) => writable === state),
  );
  const masters = count(all.length, 'master');
  const paused = all.filter(({ snapshot }) => pauseOf(snapshot)).map(({ snapshot }) => snapshot.name);
  const summary = [
    paused.length > 0 && `Failovers are paused for ${list(paused)}.`,
    down.length > 0 && `Writes are unavailable at ${down.length} of ${masters}.`,
    unknown.length > 0 && `It is unknown whether writes work at ${unknown.length} of ${masters}.`,
    up.length === all.length &&
      (all.length > 0 ? `All ${masters} accept writes.` : 'The sentinels monitor no master.'),
  ];
  return [
    ...wrap(summary.filter(Boolean).join(' '), width),
    '',
    ...[...down, ...unknown, ...up].flatMap(({ lines }) => lines),
    '',
    'Add --name <name> for the findings and advice for one master.',
  ].join('\n');
}
