import type { Decision } from './decision.ts';
import type { Outage } from './outage.ts';

const earlyLookMs = 50;
const lateLookMs = 250;
/** An outage that lasts longer is looked at less often. */
const earlyForMs = 5000;

/** When to ask all servers again. A decision that waits for a moment needs answers from right after that moment. */
export function nextLook({ since }: Outage, decision: Decision | undefined, now: number): number {
  const latest = now + (now - since < earlyForMs ? earlyLookMs : lateLookMs);
  return decision?.do === 'wait' && decision.until > now ? Math.min(latest, decision.until) : latest;
}
