import {
  formatAddress,
  type HoldReason,
  type LossEvent,
  type ReleaseReason,
  type SwitchEvent,
} from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { WatchEvent } from './event.ts';

/** `19:40:03.123`, in the machine's time zone. */
export function clockTime(at: number): string {
  const date = new Date(at);
  const twoDigits = (value: number): string => String(value).padStart(2, '0');
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map(twoDigits).join(':');
  return `${time}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

const holdReasons: Readonly<Record<HoldReason, string>> = {
  failover: 'the sentinels are replacing the master, or may be about to',
  announced: 'the sentinels report a new master that has not confirmed its role yet',
  'leader-lost': 'the sentinels have not confirmed the promotion yet',
  demoted: 'the master has become a replica',
  'few-replicas': 'the master has fewer replicas than min-replicas-to-write',
  minority: 'half or more of the sentinels are unreachable',
};

const releaseReasons: Readonly<Record<ReleaseReason, string>> = {
  aborted: 'the failover was aborted',
  confirmed: 'the current master was confirmed',
  deadline: 'the hold timed out',
  majority: 'a majority of the sentinels is reachable again',
};

const switchReasons: Readonly<Record<SwitchEvent['reason'], string>> = {
  discovery: 'the master was discovered',
  promotion: 'the replica was promoted',
  announcement: 'the sentinels announced the new master',
  undone: 'the promotion was abandoned',
  demotion: 'the old master became a replica of this node',
};

/** One line for an event: its source and its text. */
export function formatEvent(event: WatchEvent): { readonly source: string; readonly text: string } {
  switch (event.type) {
    case 'event':
      return { source: formatAddress(event.sentinel), text: `${event.channel} ${event.payload}` };
    case 'hold':
      return { source: 'switchmaster', text: `holding commands: ${holdReasons[event.reason]}` };
    case 'release':
      return {
        source: 'switchmaster',
        text: `resuming commands after ${Math.round(event.heldMs)} ms: ${releaseReasons[event.reason]}`,
      };
    case 'switch': {
      const { from, to, reason } = event;
      const fromPart = from ? `${formatAddress(from)} → ` : '';
      return {
        source: 'switchmaster',
        text: `switch ${fromPart}${formatAddress(to)}: ${switchReasons[reason]}`,
      };
    }
    case 'loss':
      return { source: 'switchmaster', text: formatLoss(event) };
    case 'demoted':
      return { source: formatAddress(event.address), text: 'the old master is now a replica' };
    case 'headline':
      return { source: 'switchmaster', text: event.text };
    case 'trouble':
      return { source: 'switchmaster', text: `${event.code} ${event.message}` };
    case 'topology': {
      const { phase, master, replicas, sentinels } = event.topology;
      const healthy = replicas.filter((replica) => replica.healthy).length;
      const connected = sentinels.filter(({ state }) => state === 'connected').length;
      const address = master ? formatAddress(master) : 'no master';
      return {
        source: 'topology',
        text: `${phase}, ${address}, ${healthy} of ${replicas.length} replicas healthy, ${connected} of ${sentinels.length} sentinels connected`,
      };
    }
  }
}

/** States only what was measured, because the bytes can be Sentinel's hello messages instead of writes. */
export function formatLoss({ from, to, bytes, final }: LossEvent): string {
  const old = formatAddress(from);
  if (sameAddress(from, to)) return `the master ${old} restarted, and may have lost writes`;
  const soFar = final ? '' : ' so far';
  if (bytes === undefined) return `unknown${soFar} whether writes were lost with the old master ${old}`;
  return bytes === 0
    ? `no writes lost${soFar}`
    : `writes may have been lost: the old master ${old} has ${bytes} bytes${soFar} that the new master lacks`;
}
