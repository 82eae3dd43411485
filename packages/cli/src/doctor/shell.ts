import { addressKey, formatAddress, type NodeAddress, type ServerKind } from '@switchmaster/core';
import type { ConnectionOptions } from '../connection-options.ts';
import type { Context } from '../context.ts';
import { quote } from '../quote.ts';
import { type Command, groupSteps, nodePassword, type Step } from './advice.ts';
import { nodesRequireAuth, sentinelNodePassword } from './monitoring.ts';
import type { Snapshot } from './snapshot.ts';

/** The information needed to print redis-cli commands that use the same addresses and credentials as the CLI itself. */
export interface ShellContext {
  readonly options: ConnectionOptions;
  readonly snapshot: Snapshot;
  readonly env: Context['env'];
}

/**
 * Formats commands as lines to paste into a shell. Passwords are read from variables. If one of those variables is
 * empty, none of the commands run, because a partly applied sequence, or an empty `auth-pass`, can take every sentinel
 * down.
 */
export function shellLines(commands: readonly Command[], context: ShellContext): string[] {
  const lines = groupSteps(commands).flatMap((step) => stepLines(step, context));
  const used = commands.flatMap(({ at, args }) => [
    ...loginVariables(at, context),
    ...(args.includes(nodePassword) ? [authPassVariable(context)] : []),
  ]);
  const variables = [...new Set(used)];
  if (variables.length === 0) return lines;
  const isEmpty = variables.map((name) => `[ -z "$${name}" ]`).join(' || ');
  return [`if ${isEmpty}; then echo 'Set ${variables.join(' and ')} first.'; else`, ...lines, 'fi'];
}

function stepLines({ at, commands }: Step, context: ShellContext): string[] {
  const afterMs = commands[0]?.afterMs;
  const sleep = afterMs === undefined ? [] : [`sleep ${Math.ceil(afterMs / 1000)}`];
  const dialled = at.map(context.options.mapAddress);
  const [first] = at;
  // Older versions of redis-cli do not accept an IPv6 address in a URL.
  if (!first || at.length === 1 || dialled.some(({ host }) => host.includes(':'))) {
    const lines = at.flatMap((address) => {
      const { host, port } = context.options.mapAddress(address);
      const target = `-h ${quote(host, 'shell')} -p ${port}`;
      return commands.map((command) => cliLine(address, target, command, context));
    });
    return [...sleep, ...lines];
  }
  const loop = `for at in ${dialled.map((address) => quote(formatAddress(address), 'shell')).join(' ')}; do`;
  const body = commands.map((command) => cliLine(first, '-u redis://$at', command, context));
  if (body.length === 1) return [...sleep, `${loop} ${body.join('')}; done`];
  return [...sleep, loop, ...body.map((line) => `  ${line}`), 'done'];
}

function cliLine(at: NodeAddress, target: string, { args }: Command, context: ShellContext): string {
  const { username, tls } = context.options[kindAt(at, context)];
  const login = loginVariables(at, context).filter((name) => name !== 'REDISCLI_AUTH');
  const flags = [...(username ? ['--user', username] : []), ...(tls ? ['--tls'] : [])];
  const shellArgs = [...flags, ...args].map((arg) =>
    arg === nodePassword ? `"$${authPassVariable(context)}"` : quote(String(arg), 'shell'),
  );
  return [...login.map((name) => `REDISCLI_AUTH="$${name}"`), 'redis-cli', target, ...shellArgs].join(' ');
}

function kindAt(at: NodeAddress, { snapshot }: ShellContext): ServerKind {
  return snapshot.sentinels.some(({ address }) => addressKey(address) === addressKey(at))
    ? 'sentinel'
    : 'node';
}

/** The variable with the password for a server, if it needs one. A password in `--url` is not in the options. */
function loginVariables(at: NodeAddress, context: ShellContext): string[] {
  const { options, snapshot } = context;
  const kind = kindAt(at, context);
  const isInUrl = kind === 'node' && options.sentinels.includes('@') && nodesRequireAuth(snapshot);
  return options[kind].password || isInUrl ? [passwordVariable(kind, context)] : [];
}

/** The sentinels may log in to the nodes as another user than this command does. */
function authPassVariable(context: ShellContext): string {
  const isKnown = sentinelNodePassword(context.snapshot, context.options) !== undefined;
  return isKnown ? passwordVariable('node', context) : 'SENTINEL_AUTH_PASS';
}

/** Prefers the variable that the password came from. */
function passwordVariable(kind: ServerKind, { options, env }: ShellContext): string {
  const { password } = options[kind];
  const own = `SWITCHMASTER_${kind.toUpperCase()}_PASSWORD`;
  const names = ['REDISCLI_AUTH', own, kind === 'node' ? 'REDIS_PASSWORD' : 'REDIS_SENTINEL_PASSWORD'];
  return names.find((name) => password !== undefined && env[name] === password) ?? own;
}
