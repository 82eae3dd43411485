import { SwitchmasterError } from '../errors.ts';
import type { Location } from './addresses.ts';
import { appliedServer } from './applied-settings.ts';
import { namesSentinels, variableTable, type Applied, type VariableRow } from './variable-table.ts';
import { urlVariableIn, variableIn, type DeploymentEnvironment, type Environment } from './variables.ts';

/**
 * Checks the variables that are set but not applied, and returns the warnings about the harmless ones.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, naming all others.
 */
export function checkVariables(
  env: Environment,
  settings: DeploymentEnvironment,
  location: Location,
  database: Applied['database'] = location.url?.database ?? settings.database ?? 0,
): string[] {
  const applied: Applied = {
    ...{ variables: variablesIn(env), settings, location, database },
    source: variableIn(env, 'sentinels') ?? urlVariableIn(env) ?? 'REDIS_HOST',
    usesSentinel: location.kind === 'sentinel',
    node: appliedServer(env, settings, location, 'node'),
    sentinel: appliedServer(env, settings, location, 'sentinel'),
  };
  const messages = (action: VariableRow[1]): string[] =>
    variableTable.flatMap((row) => (row[1] === action ? messageFor(row, env, applied) : []));
  const refusals = messages('refuse');
  if (refusals.length === 0) return messages('warn');
  const otherwise = 'Unset a variable that is not meant for switchmaster.';
  throw new SwitchmasterError('INVALID_OPTION', [...refusals, otherwise].join(' '));
}

/** The variables in which other programs expect the sentinels, for the error that no address was found. */
export function foreignSentinelVariables(env: Environment): string[] {
  return [...variablesIn(env)].flatMap(([name, text]) => (namesSentinels(name, text) ? [name] : []));
}

function messageFor(
  [names, action, advice, isAccepted]: VariableRow,
  env: Environment,
  applied: Applied,
): string[] {
  const { variables, source } = applied;
  const set =
    names instanceof RegExp
      ? [...variables.keys()].filter((name) => names.test(name))
      : names.flatMap((key) => variableIn(env, key) ?? []);
  const unapplied = set.filter((name) => !isAccepted(variables.get(name) ?? '', applied));
  if (unapplied.length === 0) return [];
  const outcome =
    action === 'refuse' ? 'cannot be applied' : `${unapplied.length > 1 ? 'are' : 'is'} ignored`;
  return [`${unapplied.join(', ')} ${outcome}. ${advice.replace('$SOURCE', source)}.`];
}

function variablesIn(env: Environment): Map<string, string> {
  const names = Object.keys(env).filter((name) => /^(REDIS|SWITCHMASTER|NODE)_/.test(name));
  const entries = names.map((name) => [name, String(env[name] ?? '').trim()] as const);
  return new Map(entries.filter(([, text]) => text !== ''));
}
