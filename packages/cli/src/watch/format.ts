import { formatAddress, type LossEvent } from '@switchmaster/core';
import { type Failover, phases } from './failover.ts';
import type { WatchEvent } from './event.ts';

/** `19:40:03.123`, in the machine's time zone. */
export function clockTime(at: number): string {
  const date = new Date(at);
  const two = (value: number): string => String(value).padStart(2, '0');
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map(two).join(':');
  return `${time}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

/** What happened, in one line: who says so, and what. */
export function formatEvent(event: WatchEvent): { readonly who: string; readonly what: string } {
  switch (event.type) {
    case 'event':
      return { who: formatAddress(event.sentinel), what: `${event.channel} ${event.payload}` };
    case 'hold':
      return { who: 'switchmaster', what: `hold: ${event.reason}` };
    case 'release':
      return {
        who: 'switchmaster',
        what: `release after ${Math.round(event.heldMs)} ms: ${event.reason}`,
      };
    case 'switch': {
      const { from, to, reason } = event;
      const left = from ? `${formatAddress(from)} → ` : '';
      return { who: 'switchmaster', what: `switch ${left}${formatAddress(to)}: ${reason}` };
    }
    case 'loss':
      return { who: 'switchmaster', what: formatLoss(event) };
    case 'demoted':
      return { who: formatAddress(event.address), what: 'the old master is a replica now' };
    case 'headline':
      return { who: 'switchmaster', what: event.text };
    case 'trouble':
      return { who: 'switchmaster', what: `${event.code} ${event.message}` };
    case 'topology': {
      const { phase, master, replicas, sentinels } = event.topology;
      const healthy = replicas.filter((replica) => replica.healthy).length;
      const connected = sentinels.filter(({ state }) => state === 'connected').length;
      const who = master ? formatAddress(master) : 'no master';
      return {
        who: 'topology',
        what: `${phase}, ${who}, ${healthy} of ${replicas.length} replicas healthy, ${connected} of ${sentinels.length} sentinels connected`,
      };
    }
  }
}

/** Describes the writes that only the old master has. */
export function formatLoss({ from, bytes, final }: LossEvent): string {
  const old = formatAddress(from);
  const soFar = final ? '' : ' so far';
  if (bytes === undefined) return `nobody can say${soFar} whether writes were lost with ${old}`;
  return bytes === 0
    ? `nothing was lost${soFar}`
    : `lost${soFar}: ${bytes} bytes of writes that only ${old} has`;
}

const states = { 'under-way': 'under way', done: 'done', 'called-off': 'called off' } as const;

/** The phases of a failover that were seen, each with its milliseconds since the first one. */
export function phaseTimes({
  times,
  startedAt,
}: Failover): { readonly phase: string; readonly ms: number }[] {
  return phases.flatMap((phase) => {
    const at = times[phase];
    return at === undefined ? [] : [{ phase, ms: Math.round(at - startedAt) }];
  });
}

export function formatFailover(failover: Failover): string {
  const { from, to, state, reason } = failover;
  const times = phaseTimes(failover).map(({ phase, ms }) => `${phase} +${ms}`);
  return `failover ${from} → ${to ?? '?'} (${states[state]}${reason ? `, since ${reason}` : ''}): ${times.join(', ')} ms`;
}
