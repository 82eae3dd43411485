// The warnings for variables that are ignored without harm.

import { formatAddress } from '../../address.ts';
import type { Location } from '../addresses.ts';
import { valueOf, variableIn, type DeploymentEnvironment, type Environment } from '../variables.ts';
import { isOff, variablesIn } from './foreign-variables.ts';
import { unknownVariablesIn } from './unknown-variables.ts';

/** The variables, and what was read from them. */
export interface ReadVariables {
  readonly env: Environment;
  readonly settings: DeploymentEnvironment;
  readonly location: Location;
  /** The variable that has the address. */
  readonly source: string;
}

const nodeFiles = /^SWITCHMASTER_NODE_(CA|CERT|KEY|SERVERNAME)$/;
const sentinelFiles = /^SWITCHMASTER_SENTINEL_(CA|CERT|KEY|SERVERNAME)$/;
const sentinelSwitch = /^REDIS_((USE|ENABLE)_SENTINELS?(_MODE)?|SENTINEL|SENTINELS?_(ENABLED?|MODE))$/;
/** Not `SWITCHMASTER_NAME`, which is applied as a label, nor `REDIS_TLS`, which is applied to the node. */
const needsSentinel =
  /^(REDIS_(SENTINEL_(MASTER_NAME|NAME|MASTER|PORT|TLS|USERNAME|PASSWORD)|MASTER_NAME)|SWITCHMASTER_SENTINEL_(TLS|USERNAME|PASSWORD(_FILE)?|CA|CERT|KEY|SERVERNAME))$/;
const addressPart = '(_(HOSTS?|HOSTNAME|NODES?|IP|PORT|ADDR|ADDRESS|ENDPOINT|URI|URL))?';
/** Such as `REDIS_SENTINEL_1`, `REDIS_SENTINEL1_HOST` and `REDIS_SENTINEL_HOST_1`. */
const numberedSentinel = new RegExp(`^REDIS_SENTINELS?${addressPart}_?\\d+${addressPart}$`);
/** Not a prefix, because Kubernetes sets `REDIS_SENTINEL_SERVICE_HOST` and others for a Service named redis-sentinel. */
const sentinelLocation =
  /^REDIS_SENTINEL_((ENDPOINT|ADDR|URI|URL)S?|ADDRESS(ES)?|SERVERS|HOST_PORT_PAIRS|MASTER_SET|SERVICE(_NAME)?)$/;

export function variableWarnings({ env, settings, location, source }: ReadVariables): string[] {
  const { kind, url } = location;
  const [isNodePlain, isSentinelPlain] = [settings.node.tls === false, settings.sentinel.tls === false];
  const own = (key: 'url' | 'name' | 'sentinelPort', isIgnored: (text: string) => unknown): string[] =>
    [variableIn(env, key) ?? []].flat().filter((name) => isIgnored(valueOf(env, name).trim()));
  const any = (names: RegExp, isIgnored: (text: string) => boolean): string[] =>
    variablesIn(env).flatMap(([name, text]) => (names.test(name) && isIgnored(text) ? name : []));
  const address = valueOf(env, source).trim();
  const usesSentinel = kind === 'sentinel';
  const isSentinelOff = [sentinelSwitch, /^REDIS_MODE$/].some((names) => any(names, isOff).length > 0);
  const hasOtherPort = (text: string): unknown =>
    usesSentinel && url?.addresses.some(({ port }) => text.split(':').at(-1) !== `${port}`);
  const modeIn = (text: string): string => /sentinel|cluster/.exec(text.toLowerCase())?.[0] ?? 'node';
  const isUnlisted = (text: string): boolean => !isFromKubernetes(text) && !isListed(text, location);
  const byUrl = `The URL in ${source} takes precedence`;
  const byAddress = `${source} decides whether Sentinel is used`;
  const toUseSentinel = `${source} names a standalone node. To use Sentinel, list the sentinels in REDIS_SENTINELS`;
  const toList = 'List all sentinels in REDIS_SENTINELS';
  const rows = [
    { names: any(nodeFiles, () => isNodePlain), advice: 'TLS is turned off' },
    { names: any(sentinelFiles, () => usesSentinel && isSentinelPlain), advice: 'TLS is turned off' },
    { names: own('url', (text) => text !== address), advice: `${source} takes precedence` },
    { names: own('name', () => url?.name && url.name !== settings.name), advice: byUrl },
    { names: own('sentinelPort', hasOtherPort), advice: byUrl },
    { names: any(needsSentinel, () => !usesSentinel), advice: toUseSentinel },
    { names: any(sentinelSwitch, (text) => isOff(text) === usesSentinel), advice: byAddress },
    { names: any(/^REDIS_MODE$/, (text) => modeIn(text) !== kind), advice: byAddress },
    { names: any(sentinelLocation, () => !usesSentinel && !isSentinelOff), advice: toUseSentinel },
    { names: isSentinelOff ? [] : any(numberedSentinel, isUnlisted), advice: toList },
    { names: unknownVariablesIn(env), advice: 'There is no such variable' },
  ];
  return rows.flatMap(({ names, advice }) =>
    names.length === 0 ? [] : `${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} ignored. ${advice}.`,
  );
}

/** The variables in which other programs expect the sentinels, for the error that no address was found. */
export function foreignSentinelVariables(env: Environment): string[] {
  return variablesIn(env).flatMap(([name, text]) =>
    sentinelLocation.test(name) || (numberedSentinel.test(name) && !isFromKubernetes(text)) ? name : [],
  );
}

/** Whether a host, port, address or URL belongs to one of the sentinels. */
function isListed(text: string, { kind, addresses }: Location): boolean {
  const part = text.replace(/^.*(:\/\/|@)/, '').replace(/[/?#].*/, '');
  const forms = addresses.flatMap((one) => [one.host, String(one.port), formatAddress(one)]);
  return kind === 'sentinel' && forms.includes(part);
}

/** For a Service named redis-sentinel-1, Kubernetes sets `REDIS_SENTINEL_1_PORT` to a value like tcp://10.0.0.1:26379. */
function isFromKubernetes(text: string): boolean {
  return /^tcp:\/\/([\d.]+|\[.*\]):\d+$/.test(text);
}
