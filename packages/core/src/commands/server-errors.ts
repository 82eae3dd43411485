/**
 * Why a server did not run a command that another server, or the same one later, may accept.
 *
 * - `not-master`: the server has been demoted.
 * - `no-replicas`: the master has fewer replicas than `min-replicas-to-write`.
 */
export type Refusal = 'not-master' | 'no-replicas';

/** `EXEC` and the scripts of older servers put their own text before the error. */
const wrapped = String.raw`^(?:EXECABORT Transaction discarded because of: |ERR Error running script .* -)?`;

/** The full `READONLY` texts, because a script may return that code after it has written. */
const notMaster = new RegExp(
  `${wrapped}(?:READONLY (?:You can't write|Can ?not run script)|REDIRECT |MASTERDOWN |LOADING |UNBLOCKED .*instance state changed)`,
);
const noReplicas = new RegExp(`${wrapped}NOREPLICAS `);

/** Classifies the text of an error reply. Returns `undefined` for an error that a failover does not explain. */
export function classifyServerError(text: string): Refusal | undefined {
  if (notMaster.test(text)) return 'not-master';
  return noReplicas.test(text) ? 'no-replicas' : undefined;
}
