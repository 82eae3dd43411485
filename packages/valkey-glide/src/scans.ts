import { cursorPosition } from '@switchmaster/core/adapter';
import { Batch, type DecoderOption, type GlideClient, type GlideReturnType } from '@valkey/valkey-glide';
import type { Call } from './call.ts';
import type { Following } from './following.ts';
import { invoke } from './invoke.ts';

/** One page of a scan, which begins again where its cursor comes from another server. */
export function scan(following: Following, { name, args, words }: Call): Promise<unknown> {
  const position = cursorPosition(String(words?.[0] ?? name)) ?? 0;
  const given = String(words ? words[position + 1] : args[position]);
  return following.run(async ({ client, cursors }) => {
    const cursor = cursors.toServer(given);
    const asked = words ? args.with(0, words.with(position + 1, cursor)) : args.with(position, cursor);
    const reply = await (following.readsElsewhere ? byMaster : invoke)(client, name, asked);
    if (!Array.isArray(reply)) return reply;
    const [next, ...page] = reply as unknown[];
    const changed = cursors.toClient(String(next), given);
    return [Buffer.isBuffer(next) ? Buffer.from(changed) : changed, ...page];
  });
}

/** GLIDE sends each page to another replica, and keys would be left out. Transactions go to the master. */
async function byMaster(
  client: GlideClient,
  name: string,
  args: readonly unknown[],
): Promise<GlideReturnType> {
  const batch = new Batch(true);
  invoke(batch, name, args);
  const { decoder } = { ...(args.at(-1) as DecoderOption | undefined) };
  const [reply = null] = (await client.exec(batch, true, decoder === undefined ? {} : { decoder })) ?? [];
  return reply;
}
