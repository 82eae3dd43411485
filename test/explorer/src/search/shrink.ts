import type { Options, Scenario } from '../programs/scenario.ts';
import { phaseCount } from '../world/faults.ts';
import type { Explorer, Result } from './explorer.ts';

const rounds = 6;

/** Removes faults, commands and options for as long as some schedule breaks the same rule. */
export async function shrink(explorer: Explorer, finding: Result): Promise<Result> {
  for (const scenario of smallerThan(finding.schedule)) {
    const isSame = ({ verdict }: Result): boolean => verdict?.rule === finding.verdict?.rule;
    const first = await explorer.replay({ ...finding.schedule, ...scenario });
    if (isSame(first)) return await shrink(explorer, first);
    for await (const result of explorer.explore(scenario, rounds))
      if (isSame(result)) return await shrink(explorer, result);
  }
  return finding;
}

function smallerThan(scenario: Scenario): Scenario[] {
  const { faults } = scenario;
  return [
    ...faults.map((_, at) => withoutFault(scenario, at)),
    ...shorterPrograms(scenario).map((program) => ({ ...scenario, program })),
    ...fewerOptions(scenario).map((options) => ({ ...scenario, options })),
  ];
}

function withoutFault(scenario: Scenario, at: number): Scenario {
  const { options } = scenario;
  const before = phaseCount(scenario.faults.slice(0, at));
  const removed = phaseCount(scenario.faults.slice(at, at + 1));
  const shutdown = options.shutdown && {
    ...options.shutdown,
    phase: Math.min(options.shutdown.phase, Math.max(before, options.shutdown.phase - removed)),
  };
  return { ...scenario, faults: scenario.faults.toSpliced(at, 1), options: { ...options, shutdown } };
}

function shorterPrograms({ client, program }: Scenario): string[] {
  const lines = program.match(/[,;&~^]?[^,;&~^]+/g) ?? [];
  const without = (...positions: number[]): string =>
    lines
      .filter((_, at) => !positions.includes(at))
      .join('')
      .replace(/^[,;&~]/, '');
  const candidates = lines.flatMap((line, at) => {
    const end = lines.findIndex((later, index) => index > at && /EXEC|DISCARD/.test(later));
    const whole = Array.from({ length: end - at + 1 }, (_, index) => at + index);
    const transaction = line.endsWith('MULTI') && end !== -1 ? [without(...whole), without(at, end)] : [];
    // A library cannot send half a transaction.
    return client !== 'stream' && /MULTI|EXEC|DISCARD/.test(line)
      ? transaction
      : [...transaction, without(at)];
  });
  return candidates.filter(
    (candidate) => candidate !== '' && !/MULTI(?!.*(EXEC|DISCARD|RESET))/.test(candidate),
  );
}

function fewerOptions({ client, program, options }: Scenario): Options[] {
  const needsResp3 = client !== 'stream' && program.includes('SUBSCRIBE');
  const isRequired = (name: string): boolean =>
    /order|inFlight|reconnect/.test(name) || (name === 'resp3' && needsResp3);
  const entries = Object.entries(options).filter(([, value]) => value || value === 0);
  return entries
    .filter(([name]) => !isRequired(name))
    .map((entry) => Object.fromEntries(entries.filter((one) => one !== entry)) as unknown as Options);
}
