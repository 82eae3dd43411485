import { formatAddress, type NodeAddress } from '@switchmaster/core';
import type { ConnectionOptions } from '../options/connection.ts';
import { toNumber } from '../servers/replies.ts';
import { type Advice, type Arg, nodePassword, runAt } from './advice.ts';
import { list } from '../terminal/format.ts';
import {
  addressesOf,
  monitoringSentinels,
  type SentinelSnapshot,
  type Snapshot,
} from '../snapshot/snapshot.ts';

const copiedSettings = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];
const scriptSettings = ['notification-script', 'client-reconfig-script'];

/**
 * Builds the advice that makes `sentinels` monitor `master`, with the settings that the deployment already uses.
 *
 * `SENTINEL REMOVE` runs on all of these sentinels before `SENTINEL MONITOR` runs on any of them. Otherwise a sentinel
 * that still monitors the old master would announce the old address to the others again.
 *
 * `SENTINEL REMOVE` also deletes the script and `rename-command` settings, which cannot be set again at run time. If
 * the deployment uses any of these settings, the advice has no commands, and its text explains how to edit
 * `sentinel.conf` instead.
 *
 * The returned `text` is appended to another sentence, so it is either empty or starts with a space.
 */
export function monitorMaster(
  snapshot: Snapshot,
  sentinels: readonly SentinelSnapshot[],
  master: NodeAddress,
): Pick<Advice, 'text' | 'commands'> {
  const { name } = snapshot;
  const fileOnly = fileOnlySettings(snapshot);
  const toRemove = sentinels.filter(({ masterAddress }) => masterAddress);
  if (fileOnly.length > 0 && toRemove.length > 0) {
    const text = ` Stop the sentinels ${list(addressesOf(sentinels))}, change the address in the "sentinel monitor" line of each sentinel.conf to ${formatAddress(master)}, delete its "known-replica" line for that address, and start them again. SENTINEL REMOVE would delete ${list(fileOnly)}.`;
    return { text, commands: [] };
  }
  const majority = Math.floor(knownSentinelCount(snapshot) / 2) + 1;
  const settings = copiedSettings.flatMap((setting): Arg[] => {
    const value = settingOf(snapshot, setting);
    return value === undefined ? [] : [setting, value];
  });
  return {
    text: fileOnly.length > 0 ? ` Copy ${list(fileOnly)} from another sentinel.conf too.` : '',
    commands: [
      ...runAt(toRemove, ['SENTINEL', 'REMOVE', name]),
      ...runAt(
        sentinels,
        ['SENTINEL', 'MONITOR', name, master.host, master.port, settingOf(snapshot, 'quorum') ?? majority],
        ['SENTINEL', 'SET', name, ...settings, ...authArgs(snapshot)],
      ),
    ],
  };
}

/** The number of sentinels, including those that do not respond. */
export function knownSentinelCount(snapshot: Snapshot): number {
  return Math.max(1, ...monitoringSentinels(snapshot).map(({ peers }) => peers.length + 1));
}

/**
 * Whether the sentinels need a password for the nodes. If the doctor may not run `ACL GETUSER`, it assumes that they
 * do.
 */
export function nodesRequireAuth(snapshot: Snapshot): boolean {
  if (sentinelUser(snapshot) !== undefined) return true;
  return [...snapshot.nodes, ...snapshot.unmonitored].some(
    ({ allowsAnonymous, hasMasterAuth, deniedCommands }) =>
      allowsAnonymous === undefined ? hasMasterAuth === true || deniedCommands.length > 0 : !allowsAnonymous,
  );
}

/**
 * The password that sentinels use for the nodes. It is known only if the CLI logs in to the nodes as the same ACL user
 * as the sentinels. Otherwise returns `undefined`.
 */
export function sentinelNodePassword(snapshot: Snapshot, { node }: ConnectionOptions): string | undefined {
  const isSameUser = (node.username ?? 'default') === (sentinelUser(snapshot) ?? 'default');
  return isSameUser && node.password ? node.password : undefined;
}

function sentinelUser({ nodes, unmonitored }: Snapshot): string | undefined {
  return [...nodes, ...unmonitored].flatMap((node) => node.sentinelUsers).find((user) => user !== 'default');
}

function authArgs(snapshot: Snapshot): Arg[] {
  if (!nodesRequireAuth(snapshot)) return [];
  const user = sentinelUser(snapshot);
  return [...(user === undefined ? [] : ['auth-user', user]), 'auth-pass', nodePassword];
}

function settingOf(snapshot: Snapshot, setting: string): number | undefined {
  return monitoringSentinels(snapshot).flatMap(({ master }) => toNumber(master.get(setting)) ?? [])[0];
}

/** The settings in use that can only be set in `sentinel.conf`, and not with `SENTINEL SET`. */
function fileOnlySettings(snapshot: Snapshot): string[] {
  const sentinels = monitoringSentinels(snapshot);
  const scripts = scriptSettings.filter((setting) => sentinels.some(({ master }) => master.has(setting)));
  return snapshot.nodes.some(({ renamed }) => renamed.length > 0) ? [...scripts, 'rename-command'] : scripts;
}
