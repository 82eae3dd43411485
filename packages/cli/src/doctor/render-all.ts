import type { Output } from '../output.ts';
import { wrap } from '../wrap.ts';
import type { Diagnosis } from './examine.ts';
import { headlineOf } from './headline.ts';
import { sayCounts } from './render.ts';
import type { Survey } from './survey.ts';
import { count } from './words.ts';

/** One master of several. */
export interface Examined {
  readonly survey: Survey;
  readonly findings: readonly Diagnosis[];
}

/** A paragraph for each master. Masters that take no writes come first. */
export function renderAll(all: readonly Examined[], { colors, width }: Output): string {
  const lines = all.map(({ survey, findings }) => {
    const { text, outage } = headlineOf(survey);
    const said = wrap(`${survey.name}: ${text} ${sayCounts(findings)}`, width);
    return { isOut: outage !== undefined, said: outage ? said.map(colors.red) : said };
  });
  const out = lines.filter(({ isOut }) => isOut);
  const sum =
    out.length > 0
      ? `Nobody can write to ${out.length} of ${count(all.length, 'master')}.`
      : `Writes go on at all ${count(all.length, 'master')}.`;
  const sorted = [...out, ...lines.filter(({ isOut }) => !isOut)];
  const how = 'What is wrong with one of them, and what to do: --name and its name.';
  return [sum, '', ...sorted.flatMap(({ said }) => said), '', how].join('\n');
}
