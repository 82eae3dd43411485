import { MessageCounter } from '../../wire/resp/message-counter.ts';

const errorMarkers = new Set(Buffer.from('-!'));

/** Returns whether each element of an array reply, such as that of `EXEC`, is an error. */
export function elementErrors(reply: Buffer): boolean[] {
  const counter = new MessageCounter();
  const errors: boolean[] = [];
  for (let at = reply.indexOf('\n') + 1; at < reply.length; at = counter.readOne(reply, at))
    errors.push(errorMarkers.has(reply[at] ?? 0));
  return errors;
}
