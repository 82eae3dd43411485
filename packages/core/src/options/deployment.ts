import { formatAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import type { GuardSettings } from '../guard/options.ts';
import { duration, invalid, kindOf, knownKeys, missing, show, unset } from '../invalid.ts';
import type { Preference } from '../nodes/preference.ts';
import { isSentinelSet, type CheckedSetOptions, type SentinelSet } from '../sentinels/contract.ts';
import type { CheckedServer, Dialling } from '../wire/dial.ts';
import type { CheckedNodes } from '../without-sentinel/node-set.ts';
import { checkLocation, checkMap, expectedAddresses, type Location } from './addresses.ts';
import { checkPreference } from './client.ts';
import type { Deployment, ResolverOptions, SentinelSetOptions } from './contract.ts';
import { cureFor, cureForServer } from './cures.ts';
import { checkFailover, checkGuard, type FailoverSettings } from './failover.ts';
import { checkServer } from './server.ts';
import { isUrl } from './url.ts';

/** The options of a resolver, checked and with all defaults. The rest of core sees only this value. */
export interface CheckedResolverOptions extends Dialling {
  readonly name: string;
  /** The database that the URL names. */
  readonly database: number | undefined;
  /** The servers that say which node is the master: a shared set, sentinels, or nodes without Sentinel. */
  readonly authority: SentinelSet | CheckedSetOptions | CheckedNodes;
  readonly node: CheckedServer;
  readonly roleIntervalMs: number;
  readonly settings: FailoverSettings;
  readonly guard: GuardSettings | undefined;
  readonly prefer: Preference | undefined;
}

const locationNames = ['sentinels', 'nodes', 'url'] as const;
const diallingNames = ['mapAddress', 'connectTimeoutMs', 'commandTimeoutMs', 'credentialsTimeoutMs'];
const setOnlyNames = ['sentinel', 'pingIntervalMs', 'refreshIntervalMs', 'backoff'] as const;
const setNames = ['sentinels', ...diallingNames, ...setOnlyNames];
const watchNames = ['switchOn', 'hold', 'onMinority', 'roleIntervalMs', 'discoveryTimeoutMs', 'guard'];
const resolverNames = [...setNames, 'name', 'node', ...watchNames, 'prefer', 'nodes', 'url'];

type AnyOptions = Omit<ResolverOptions, 'sentinels'> & { [Name in (typeof locationNames)[number]]?: unknown };

/** Checks all options at the call, so that a wrong one does not show only at the first failover. */
export function checkResolverOptions(deployment: Deployment): CheckedResolverOptions {
  if ((deployment as unknown) === undefined)
    throw new SwitchmasterError('INVALID_OPTION', `createResolver() expects options or a URL, got ${unset}`);
  const options: AnyOptions = typeof deployment === 'string' ? { url: deployment } : deployment;
  knownKeys(options, 'createResolver()', resolverNames, cureFor);
  const set = checkShared(options);
  const location: Location = set ? { kind: 'sentinel', addresses: [] } : locationIn(options);
  const node = checkServer('node', location.url, options.node);
  const dialling = checkDialling(options);
  const own = checkSet(options, location, dialling);
  const checked = {
    ...dialling,
    name: checkName(options, location),
    database: location.url?.database,
    node,
    roleIntervalMs: duration(options.roleIntervalMs, 'roleIntervalMs', 1000),
    settings: checkFailover(options),
    guard: checkGuard(options.guard),
    prefer: checkPreference(options.prefer),
  };
  if (location.kind === 'sentinel') return { ...checked, authority: set ?? own };
  const { settings } = checked;
  return {
    ...checked,
    authority: { ...own, kind: 'node', server: node, discoveryTimeoutMs: settings.discoveryTimeoutMs },
    settings: { ...settings, withoutSentinel: true },
    // The guard needs sentinels.
    guard: undefined,
  };
}

export function checkSetOptions(options: SentinelSetOptions): CheckedSetOptions {
  knownKeys(options, 'createSentinelSet()', setNames, (key) => cureForServer(key, 'sentinel'));
  const location = checkLocation(options.sentinels, 'sentinels', 'sentinel');
  if (location.kind === 'node') {
    const expected = "sentinels, such as 'redis+sentinel://s1:26379' (createResolver() takes a URL of nodes)";
    throw invalid('sentinels', expected, 'a URL of nodes');
  }
  return checkSet(options, location, checkDialling(options));
}

function checkSet(options: AnyOptions, { addresses, url }: Location, dialling: Dialling): CheckedSetOptions {
  const { backoff = {} } = options;
  knownKeys(backoff, '`backoff`', ['initialMs', 'maxMs']);
  const initialMs = duration(backoff.initialMs, 'backoff.initialMs', 50);
  return {
    ...dialling,
    kind: 'sentinel',
    addresses,
    server: checkServer('sentinel', url, options.sentinel),
    pingIntervalMs: duration(options.pingIntervalMs, 'pingIntervalMs', 500),
    refreshIntervalMs: duration(options.refreshIntervalMs, 'refreshIntervalMs', 5000),
    backoff: { initialMs, maxMs: duration(backoff.maxMs, 'backoff.maxMs', Math.max(1000, initialMs)) },
  };
}

function checkDialling(options: AnyOptions): Dialling {
  return {
    mapAddress: checkMap(options.mapAddress),
    connectTimeoutMs: duration(options.connectTimeoutMs, 'connectTimeoutMs', 1000),
    commandTimeoutMs: duration(options.commandTimeoutMs, 'commandTimeoutMs', 1000),
    credentialsTimeoutMs: duration(options.credentialsTimeoutMs, 'credentialsTimeoutMs', 5000),
  };
}

/** A shared set has its own options for sentinels, so they cannot be given again. */
function checkShared(options: AnyOptions): SentinelSet | undefined {
  if (!isSentinelSet(options.sentinels)) return undefined;
  const misplaced = setOnlyNames.find((key) => options[key] !== undefined);
  if (misplaced)
    throw invalid(misplaced, 'to be given to createSentinelSet(), which made `sentinels`', 'it here');
  return options.sentinels;
}

const expected = {
  sentinels: expectedAddresses.sentinel,
  nodes: expectedAddresses.node,
  url: "a URL, such as 'redis://localhost:6379'",
};

function nowhere(options: AnyOptions): SwitchmasterError {
  const option = locationNames.find((key) => key in options) ?? 'sentinels';
  return invalid(option, expected[option], missing(options, option));
}

function locationIn(options: AnyOptions): Location {
  const [option, other] = locationNames.filter((key) => options[key] !== undefined);
  if (option === undefined) throw nowhere(options);
  if (other) throw invalid(other, `nothing beside \`${option}\``, kindOf(options[other]));
  const given = options[option];
  const isText = typeof given === 'string';
  if (option === 'url' && !(isText && isUrl(given)))
    throw invalid(option, expected.url, isText && given !== '' ? 'another text' : show(given));
  return checkLocation(given, option, option === 'nodes' ? 'node' : 'sentinel');
}

function checkName(options: AnyOptions, { kind, addresses: [first], url }: Location): string {
  // Without Sentinel the name is only a label for messages and events.
  if (kind === 'node' && options.name === undefined && first) return formatAddress(first);
  const nameInUrl = url?.name;
  const own: unknown = typeof options.name === 'string' ? options.name.trim() : options.name;
  const given = own === undefined ? nameInUrl : own;
  if (typeof given !== 'string' || !/^\S+$/.test(given)) {
    throw invalid(
      'name',
      "the master's name in the sentinels' configuration, such as 'mymaster'",
      given === undefined ? missing(options, 'name') : show(given),
    );
  }
  if (nameInUrl !== undefined && given !== nameInUrl) {
    throw invalid('name', `the same as in the URL in \`sentinels\`, ${show(nameInUrl)}`, show(given));
  }
  return given;
}
