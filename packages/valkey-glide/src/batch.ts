import { Batch } from '@valkey/valkey-glide';

interface BatchCommand {
  readonly requestType: number;
  readonly argsArray?: { readonly args: readonly Uint8Array[] } | null;
}

/** The lowercase name of each command of a batch that is `SELECT`, `WAIT` or a custom command. `undefined` if GLIDE hides them. */
export function commandNamesOf(batch: Batch): (string | undefined)[] | undefined {
  const [select, wait, custom] = commandsOf(new Batch(false).select(0).wait(0, 0).customCommand(['PING']));
  if (!select) return undefined;
  return commandsOf(batch).map(({ requestType, argsArray }) => {
    if (requestType === select.requestType) return 'select';
    if (requestType === wait?.requestType) return 'wait';
    if (requestType !== custom?.requestType) return undefined;
    return Buffer.from(argsArray?.args[0] ?? '')
      .toString()
      .toLowerCase();
  });
}

/** `commands` is a private member. */
function commandsOf(batch: Batch): readonly BatchCommand[] {
  return (Reflect.get(batch, 'commands') as BatchCommand[] | undefined) ?? [];
}
