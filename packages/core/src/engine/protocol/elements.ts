import { MessageCounter } from '../../wire/resp/message-counter.ts';

const errorMarkers = new Set(Buffer.from('-!'));

/** Splits an array reply, such as that of `EXEC`, into its first line and its elements. */
export function splitArray(reply: Buffer): [header: Buffer, ...elements: Buffer[]] {
  const counter = new MessageCounter();
  const start = reply.indexOf('\n') + 1;
  const elements: Buffer[] = [];
  for (let at = start; at < reply.length;)
    elements.push(reply.subarray(at, (at = counter.readOne(reply, at))));
  return [reply.subarray(0, start), ...elements];
}

/** Returns whether each element of an array reply is an error. */
export function elementErrors(reply: Buffer): boolean[] {
  const [, ...elements] = splitArray(reply);
  return elements.map((element) => errorMarkers.has(element[0] ?? 0));
}
