import type { RunOptions } from '@switchmaster/core';
import type { GlideString } from '@valkey/valkey-glide';
import { stillBlocking } from './blocking.ts';
import type { Call, Rule } from './call.ts';
import type { Connected } from './connected.ts';
import type { Following } from './following.ts';
import { invoke } from './invoke.ts';
import { scan } from './scans.ts';

/** Commands that change the state of their connection, or depend on it. */
const rules: readonly (readonly [commands: RegExp, rule: Rule])[] = [
  [/^[hsz]?scan$/i, scan],
  [
    /^watch$/i,
    ({ transactions }, { args, words }) => transactions.watch((words?.slice(1) ?? args[0]) as GlideString[]),
  ],
  [/^unwatch$/i, ({ transactions }) => transactions.unwatch()],
  [/^p?(?:un)?subscribe(?:lazy)?$/i, subscribe],
  [/^select$/i, select],
  [/^reset$/i, reset],
  [/^updateConnectionPassword$/, changePassword],
  [/^(?:b[lrz].+|xread.*|wait.*)$/i, block],
];

/** `command`: the name of a method, or the first word of a command of any kind. */
export function ruleOf(command: string): Rule {
  return rules.find(([commands]) => commands.test(command))?.[1] ?? give;
}

function give(following: Following, { name, args }: Call, options?: RunOptions): Promise<unknown> {
  return following.run(({ client }) => invoke(client, name, args) as Promise<unknown>, options);
}

function subscribe(following: Following, call: Call): Promise<unknown> {
  const { name, args, words } = call;
  const channels = words?.slice(1) ?? [...((args[0] ?? []) as Iterable<GlideString>)];
  following.session.note(String(words?.[0] ?? name), channels);
  return give(following, call, { repeat: 'lost' });
}

async function select(following: Following, call: Call): Promise<unknown> {
  const answer = await give(following, call);
  following.session.choose(Number(call.words?.[1] ?? call.args[0]));
  return answer;
}

async function reset(following: Following, call: Call): Promise<unknown> {
  const answer = await give(following, call);
  following.session.reset();
  return answer;
}

async function changePassword(following: Following, call: Call): Promise<unknown> {
  const answer = await give(following, call);
  following.changePassword((call.args[0] ?? '') as string);
  return answer;
}

/** A command that waits at a master which is left waits for the rest of its time at the next one. */
function block(following: Following, call: Call): Promise<unknown> {
  const { name, args } = call;
  if (!stillBlocking(name, args, 0)) return give(following, call);
  let since: number | undefined;
  const wait = (connected: Connected): Promise<unknown> => {
    since ??= performance.now();
    const asked = stillBlocking(name, args, performance.now() - since) ?? args;
    return following.blocked.during(
      connected,
      () => invoke(connected.client, name, asked) as Promise<unknown>,
    );
  };
  return following.run(wait, { repeat: 'moved', blocking: true });
}
