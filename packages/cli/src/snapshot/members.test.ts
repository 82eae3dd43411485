import { expect, it } from 'vitest';
import { unreachable } from '../../test/broken-snapshots.ts';
import { healthySnapshot, nodes } from '../../test/healthy-snapshot.ts';
import { membersOf } from './members.ts';

const down = { role: undefined, failure: unreachable };

it.each<[string, Parameters<typeof nodes>[0], string[]]>([
  ['a healthy deployment', {}, ['master', 'replica', 'replica']],
  ['a second master', { '10.0.0.3': { role: 'master' } }, ['master', 'replica', 'master']],
  ['a demoted master', { '10.0.0.1': { role: 'replica' } }, ['replica', 'replica', 'replica']],
  ['nodes that are down', { '10.0.0.1': down, '10.0.0.2': down }, ['master', 'replica', 'replica']],
])('shows the roles of %s', (_, changes, expected) => {
  const roles = membersOf(healthySnapshot(nodes(changes))).map(({ role }) => role);
  expect(roles).toEqual([...expected, 'sentinel', 'sentinel', 'sentinel']);
});
