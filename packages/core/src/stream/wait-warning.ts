import { diagnose } from '../resolver/diagnose.ts';
import type { Resolver } from '../resolver/types.ts';

const warnedAbout = new WeakSet<Resolver>();

/** Prints why there is no master, once per resolver. */
export function warnOfWait(resolver: Resolver): void {
  const reason = warnedAbout.has(resolver) ? undefined : diagnose(resolver)?.message;
  if (reason === undefined) return;
  warnedAbout.add(resolver);
  process.emitWarning(
    `A failover stream is still waiting for "${resolver.name}". ${reason} Set \`masterTimeoutMs\` to limit the wait.`,
    {
      type: 'SwitchmasterWarning',
      code: 'SWITCHMASTER_WAITING',
    },
  );
}
