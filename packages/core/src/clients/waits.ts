/** These are answered when something has happened, be it a minute later. `XREAD` may be one of them. */
const waiting =
  /^\*\d+\r\n\$\d+\r\n(?:WAIT|WAITAOF|BLPOP|BRPOP|BRPOPLPUSH|BLMOVE|BLMPOP|BZPOPMIN|BZPOPMAX|BZMPOP|XREAD|XREADGROUP)\r\n/i;

const lowerCase = 0x20;
const b = 0x62;
const w = 0x77;

/** Whether a command waits by intent: how long its answer takes says nothing of the server's pace. */
export function waitsByIntent(command: string): boolean {
  // In a short command the name begins at the ninth character, which mostly spares the search.
  const first = command.charCodeAt(8) | lowerCase;
  return !(first > b && first < w) && waiting.test(command);
}

/** Whether the last command of a pipeline does, as a `WAIT` for its writes. */
export function endsInWait(pipeline: string): boolean {
  return waitsByIntent(pipeline.slice(pipeline.lastIndexOf('\r\n*') + 2));
}
