import { readFileSync } from 'node:fs';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { describe, expect, test } from 'vitest';
import { realSubject } from './client/load-core.ts';
import { findings } from './findings.ts';
import { invariants } from './checkers/invariants.ts';
import { durableExceptions, exceptions } from './checkers/exceptions.ts';
import { silentHostExceptions } from './checkers/silent-host-exceptions.ts';
import { kinds, search } from './kinds.ts';
import { mutants } from './mutants.ts';

// These tests are CPU-bound, so they take many times longer on a busy machine.
describe('the model', { timeout: 240_000 }, () => {
  // `pnpm model` runs many more histories.
  test.each([
    ['planned', 100],
    ['sentinel', 30],
    ['fuzz', 300],
    ['start', 30],
    ['eviction', 10],
    ['interrupted', 30],
    ['host', 10],
    ['late', 10],
    ['partition', 10],
    ['handover', 10],
    ['shortage', 10],
  ] as const)('finds no violation: %s', async (kind, runs) => {
    const { failure } = await search(kind, { runs: isFullRun ? 3 * runs : runs, seed: 20 });
    expect(failure?.trace.join('\n')).toBeUndefined();
  });

  const replays = Object.keys(findings(0)).flatMap((name) =>
    (['announcement', 'promotion'] as const).map((switchOn) => [name, switchOn] as const),
  );

  test.each(replays)('no longer finds that %s (%s)', async (name, switchOn) => {
    for (let seed = 1; seed <= 12; seed++) {
      const finding = findings(seed)[name];
      const history = { ...finding, options: { ...finding?.options, switchOn }, seed };
      const kind = 'obstacle' in history ? 'start' : 'planned';
      const { violation } = await kinds[kind].run(history, { subject: realSubject, withTrace: false });
      expect(
        violation && `${violation.message}: pnpm model --kind ${kind} --history '${JSON.stringify(history)}'`,
      ).toBeUndefined();
    }
  });

  test.each(mutants)(
    'detects that $what',
    async ({ breaks, subject, kind = 'sentinel', fixed, seed = 2 }) => {
      const { failure } = await search(kind, {
        runs: 2000,
        seed,
        subject,
        shrink: false,
        only: breaks,
        fixed,
      });
      expect(failure?.violation?.message).toContain(`${breaks}: `);
      const control = await kinds[kind].run(failure?.history, { subject: realSubject, withTrace: false });
      expect(control.violation).toBeUndefined();
    },
  );

  test.each([
    [['guarantees', 'reference/limits', 'internals/how-it-works'], exceptions],
    [['reference/durable', 'reference/limits'], durableExceptions],
    [['guarantees', 'reference/limits', 'reference/durable'], Object.values(silentHostExceptions).flat()],
  ])('allows only the losses that %j name', (names, allowed) => {
    const pages = names.map((page) => new URL(`../../docs/${page}.md`, import.meta.url));
    const manual = pages.map((page) => readFileSync(page, 'utf8')).join('\n');
    // An anchor counts only if text follows it, so that deleting that text fails too.
    const documented = new Set(
      [...manual.matchAll(/<a id="([\w-]+)"><\/a>(?=(?:<a id="[\w-]+"><\/a>)*[^\s<])/g)].map(([, id]) => id),
    );
    expect(allowed.map(({ id }) => id).filter((id) => !documented.has(id))).toEqual([]);
  });

  test('has a mutant for every invariant', () => {
    expect(invariants.filter((one) => !mutants.some(({ breaks }) => breaks === one))).toEqual([]);
  });

  test('produces the same trace for the same seed, whatever ran before', async () => {
    const subject = mutants[0]?.subject;
    if (subject === undefined) throw new Error('no mutant');
    const first = await search('sentinel', { runs: 50, seed: 3, subject, shrink: false });
    await search('planned', { runs: 10, seed: 3 });
    const again = await search('sentinel', { runs: 50, seed: 3, subject, path: first.failure?.path });
    expect(first.failure?.trace.length).toBeGreaterThan(0);
    expect(again.failure?.trace).toEqual(first.failure?.trace);
  });
});
