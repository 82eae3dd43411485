import { isServerControl } from './server-controls.ts';
import { commandInfo } from './table.ts';

type Args = readonly unknown[];

const always = (): boolean => true;
// Not `KEEPTTL`: if the key has expired meanwhile, the resend would create it without a TTL.
const hasOnlyExpiry = (args: Args): boolean =>
  args.slice(2).every((arg) => /^(?:ex|px|exat|pxat|\d+)$/i.test(String(arg)));
const keepsKey = (args: Args): boolean => args.length === 2 && Number(args[1]) > 0;

/** The writes whose effect and reply are the same the second time. `DEL` and `HSET` reply with another count. */
const repeatable: ReadonlyMap<string, (args: Args) => boolean> = new Map([
  ['set', hasOnlyExpiry],
  ['setex', always],
  ['psetex', always],
  ['mset', always],
  ['hmset', always],
  ['expire', keepsKey],
  ['pexpire', keepsKey],
  // A message may arrive twice, but socket.io's adapter ends the process if it is rejected.
  ['publish', always],
  ['spublish', always],
]);

/** Whether a command that may have run can be sent again without harm. `args` does not include the name. */
export function isHarmlessToResend(command: string, args: Args): boolean {
  const { name, effect, kind } = commandInfo(command);
  if (kind === 'client') return !isServerControl(name, args[0]);
  return effect === 'read' || effect === 'none' || (repeatable.get(name)?.(args) ?? false);
}
