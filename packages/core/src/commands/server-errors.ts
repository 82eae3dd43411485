/**
 * Why a server rejected a command without running it. The command may succeed on another server, or later.
 *
 * - `not-master`: the server has been demoted.
 * - `no-replicas`: the master has fewer replicas than `min-replicas-to-write`.
 */
export type Refusal = 'not-master' | 'no-replicas';

/** Matches the prefix that `EXEC`, or a script on an older server, adds to the original error. */
const wrapped = String.raw`^(?:EXECABORT Transaction discarded because of: |ERR Error running script .* -)?`;

/** The server's messages are matched, and not only their codes, because a script can return any code after it has written. */
const demotionMessages = [
  "READONLY (?:You can't write|Can ?not run script)",
  String.raw`REDIRECT \S*:\d+\b`,
  'UNBLOCKED .*instance state changed',
  'ERR WAIT(?:AOF)? cannot be used with replica',
];
const demotion = new RegExp(`${wrapped}(?:${demotionMessages.join('|')})`);
const unavailable = new RegExp(String.raw`${wrapped}(?:MASTERDOWN Link with|LOADING \w+ is loading)`);
const noReplicas = new RegExp(`${wrapped}NOREPLICAS Not enough good`);

/** Classifies the text of an error reply. Returns `undefined` if the error is unrelated to a failover. */
export function classifyServerError(text: string): Refusal | undefined {
  if (isDemotion(text) || lacksCurrentData(text)) return 'not-master';
  return noReplicas.test(text) ? 'no-replicas' : undefined;
}

/** Whether the error shows that the server is a replica. */
export function isDemotion(text: string): boolean {
  return demotion.test(text);
}

/** Whether the server refuses reads too, because it has no current data. */
export function lacksCurrentData(text: string): boolean {
  return unavailable.test(text);
}
