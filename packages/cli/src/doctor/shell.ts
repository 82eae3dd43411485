import { addressKey, formatAddress, type NodeAddress, type ServerKind } from '@switchmaster/core';
import type { ConnectionOptions } from '../connection-options.ts';
import type { Context } from '../context.ts';
import { quote } from '../quote.ts';
import { type Command, nodePassword, type Step, groupSteps, type Arg } from './advice.ts';
import type { Snapshot } from './snapshot.ts';

/** How redis-cli gets in at a server, from where this runs. */
interface CliTarget {
  readonly address: NodeAddress;
  /** What stands before the name of the program. */
  readonly before: readonly string[];
  readonly flags: readonly Arg[];
}

/** The lines to copy into a shell. */
export function shellLines(
  commands: readonly Command[],
  targetOf: (address: NodeAddress) => CliTarget,
): string[] {
  return groupSteps(commands).flatMap((step) => linesOf(step, step.at.map(targetOf)));
}

function linesOf({ commands }: Step, targets: readonly CliTarget[]): string[] {
  const [first] = targets;
  // Older versions of redis-cli know no IPv6 address in a URL.
  const isLoop = targets.length > 1 && targets.every(({ address }) => !address.host.includes(':'));
  if (!first || !isLoop)
    return targets.flatMap((target) =>
      commands.flatMap((command) => {
        const { host, port } = target.address;
        return [...pause(command), line(target, `-h ${quote(host, 'shell')} -p ${port}`, command)];
      }),
    );
  const each = targets.map(({ address }) => quote(formatAddress(address), 'shell')).join(' ');
  const body = commands.map((command) => line(first, '-u redis://$at', command));
  return body.length === 1
    ? [`for at in ${each}; do ${body.join('')}; done`]
    : [`for at in ${each}; do`, ...body.map((one) => `  ${one}`), 'done'];
}

function pause({ afterMs }: Command): string[] {
  return afterMs === undefined ? [] : [`sleep ${Math.ceil(afterMs / 1000)}`];
}

function line({ before, flags }: CliTarget, where: string, { args: words }: Command): string {
  return [...before, 'redis-cli', where, ...[...flags, ...words].map(shellArg)].join(' ');
}

function shellArg(word: Arg): string {
  return word === nodePassword ? '"$SWITCHMASTER_NODE_PASSWORD"' : quote(String(word), 'shell');
}

/** A password is never shown: it is taken from the variable that this program reads. */
export function cliTargets(
  options: ConnectionOptions,
  { sentinels }: Snapshot,
  env: Context['env'],
): (address: NodeAddress) => CliTarget {
  const ofSentinels = new Set(sentinels.map(({ address }) => addressKey(address)));
  return (address) => {
    const kind: ServerKind = ofSentinels.has(addressKey(address)) ? 'sentinel' : 'node';
    const { username, password, tls } = options[kind];
    const isSet = password !== undefined && env['REDISCLI_AUTH'] === password;
    return {
      address: options.mapAddress(address),
      before: password && !isSet ? [`REDISCLI_AUTH="$SWITCHMASTER_${kind.toUpperCase()}_PASSWORD"`] : [],
      flags: [...(username ? ['--user', username] : []), ...(tls ? ['--tls'] : [])],
    };
  };
}
