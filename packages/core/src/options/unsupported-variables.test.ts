import { expect, it } from 'vitest';
import type { Location } from './addresses.ts';
import type { ServerSettings } from './settings.ts';
import { unsupportedVariables } from './unsupported-variables.ts';

const withCa = { ca: 'ca.pem' };

it.each<[node: ServerSettings, sentinel: ServerSettings, isIgnored: boolean]>([
  [withCa, withCa, false],
  [withCa, {}, false],
  [withCa, { tls: true }, true],
  [{ tls: true }, withCa, true],
])('with %o for nodes and %o for sentinels, REDIS_TLS_CA is ignored: %s', (node, sentinel, isIgnored) => {
  const location = { kind: 'sentinel' } as Location;
  const found = unsupportedVariables({ REDIS_TLS_CA: 'ca.pem' }, { node, sentinel }, location);
  expect(found.flatMap(({ names }) => names)).toEqual(isIgnored ? ['REDIS_TLS_CA'] : []);
});
