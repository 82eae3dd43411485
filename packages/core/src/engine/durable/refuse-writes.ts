import { debug } from '../../debug.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import { describeAction } from '../recovery/log.ts';
import { mayHaveRun } from '../recovery/settle.ts';
import type { Draft } from '../sending/batch.ts';
import { adviceFor } from './repeated-wait.ts';

/** Returns the reply to a write that must not run, because its check has failed. Of a transaction, that is the `EXEC`. */
export function refusalOf({ engine, connection, session }: Draft, request: Request): Buffer | undefined {
  const { shortage } = engine;
  const { name, kind, effect } = request.command;
  const { durability } = connection;
  if (durability.kind !== 'lacking' || !shortage || effect !== 'write') return undefined;
  if (session.transaction && kind !== 'exec') return undefined;
  // The replicas may be back, and there is no time for a check.
  if (engine.facts.mayExitSoon() && !durability.checked?.has(request)) return undefined;
  shortage.rejectedAt = engine.now;
  debug?.(describeAction('reject', request, `It was not sent, because ${shortage.reason}.`));
  const why = `because ${shortage.reason}. ${adviceFor(engine)}.`;
  // The proxy cannot tell a new write from one that its client resends.
  return session.isStrict || mayHaveRun(request)
    ? errorReply(
        'IN_DOUBT',
        `An earlier attempt of ${name.toUpperCase()} may have run. This one has not, ${why}`,
      )
    : Buffer.from(`-NOREPLICAS Not enough good replicas to write. The command has not run, ${why}\r\n`);
}
