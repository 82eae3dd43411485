/**
 * Why a server rejected a command without running it. The command may succeed on another server, or later.
 *
 * - `not-master`: the server has been demoted.
 * - `no-replicas`: the master has fewer replicas than `min-replicas-to-write`.
 */
export type Refusal = 'not-master' | 'no-replicas';

/** Matches the prefix that `EXEC`, or a script on an older server, adds to the original error. */
const wrapped = String.raw`^(?:EXECABORT Transaction discarded because of: |ERR Error running script .* -)?`;

/**
 * Matches the server's `READONLY` messages and not only the code, because a script can return that code after it has
 * written.
 */
const notMaster = new RegExp(
  `${wrapped}(?:READONLY (?:You can't write|Can ?not run script)|REDIRECT |MASTERDOWN |LOADING |UNBLOCKED .*instance state changed)`,
);
const noReplicas = new RegExp(`${wrapped}NOREPLICAS `);

/** Classifies the text of an error reply. Returns `undefined` if the error is unrelated to a failover. */
export function classifyServerError(text: string): Refusal | undefined {
  if (notMaster.test(text)) return 'not-master';
  return noReplicas.test(text) ? 'no-replicas' : undefined;
}
