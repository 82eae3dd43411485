import { formatAddress, type NodeAddress } from '@switchmaster/core';
import type { ServerKind } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../options/connection.ts';
import type { Context } from '../../terminal/context.ts';
import { quote } from '../../terminal/quote.ts';
import { type Command, groupSteps, nodePassword, type Step } from '../../diagnosis/advice.ts';
import { sentinelNodePassword } from '../../diagnosis/monitoring.ts';
import { accessTo } from './server-access.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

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
  const logins = new Set(at.map((one) => JSON.stringify(accessTo(one, context.options, context.snapshot))));
  // Older versions of redis-cli do not accept an IPv6 address in a URL.
  if (!first || at.length === 1 || logins.size > 1 || dialled.some(({ host }) => host.includes(':'))) {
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

function cliLine(at: NodeAddress, target: string, { args, until }: Command, context: ShellContext): string {
  const shellArgs = [...accessFlags(at, context), ...args].map((arg) =>
    arg === nodePassword ? `"$${authPassVariable(context)}"` : quote(String(arg), 'shell'),
  );
  const line = [...loginPrefix(at, context), 'redis-cli', target, ...shellArgs].join(' ');
  return until ? `until ${line} | grep ${until}; do sleep 1; done` : line;
}

/** redis-cli sends `REDISCLI_AUTH` to every server. The password of nodes with TLS must not reach one in plain text. */
function loginPrefix(at: NodeAddress, context: ShellContext): string[] {
  const { options, snapshot, env } = context;
  const [name] = loginVariables(at, context);
  if (name !== undefined) return name === 'REDISCLI_AUTH' ? [] : [`REDISCLI_AUTH="$${name}"`];
  const isExposed = env['REDISCLI_AUTH'] && options.node?.tls && !accessTo(at, options, snapshot).tls;
  return isExposed ? ['env -u REDISCLI_AUTH'] : [];
}

function accessFlags(at: NodeAddress, { options, snapshot, env }: ShellContext): string[] {
  const { username, tls } = accessTo(at, options, snapshot);
  const user = username ? ['--user', username] : [];
  if (!tls) return user;
  const { ca = env['NODE_EXTRA_CA_CERTS'], cert, key, servername } = tls;
  const flags = Object.entries({ '--cacert': ca, '--cert': cert, '--key': key, '--sni': servername });
  return [...user, '--tls', ...flags.flatMap(([flag, value]) => (value ? [flag, value] : []))];
}

/** The variable with the password for a server, if it needs one. */
function loginVariables(at: NodeAddress, context: ShellContext): string[] {
  const { kind, password } = accessTo(at, context.options, context.snapshot);
  return password ? [passwordVariable(kind, password, context)] : [];
}

/** The sentinels may log in to the nodes as another user than this command does. */
function authPassVariable(context: ShellContext): string {
  const password = sentinelNodePassword(context.snapshot, context.options);
  return password === undefined ? 'SENTINEL_AUTH_PASS' : passwordVariable('node', password, context);
}

/**
 * Prefers the variable that the password came from. Otherwise the name is one that no application reads, because one that
 * starts from the same shell would log in with the administrator's password.
 */
function passwordVariable(kind: ServerKind, password: string, { env }: ShellContext): string {
  const own = `SWITCHMASTER_${kind.toUpperCase()}_PASSWORD`;
  const names = ['REDISCLI_AUTH', own, kind === 'node' ? 'REDIS_PASSWORD' : 'REDIS_SENTINEL_PASSWORD'];
  return names.find((name) => env[name] === password) ?? `ADMIN_${kind.toUpperCase()}_PASSWORD`;
}
