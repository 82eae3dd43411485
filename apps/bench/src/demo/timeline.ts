import type { Failover, FailoverStep } from '../scenario/failover.ts';
import type { TimedEvent } from '../scenario/messages.ts';

/** One line of a timeline. */
export interface Entry {
  /** Milliseconds after the fault. */
  readonly atMs: number;
  /** `fault`, `sentinels`, `redis`, or a client's name. */
  readonly source: string;
  readonly text: string;
  /** Highlights the entry as a client failure. Default: false. */
  readonly bad?: boolean;
}

/** Timeline entries for the sentinels and the nodes. */
export function clusterEntries(failover: Failover): Entry[] {
  const { sdownMs, odownMs, selected, promoted, announcements, demotedMs } = failover;
  const nodes = [...new Set(announcements.map(({ node }) => node))];
  return [
    ...entry('sentinels', sdownMs, '+sdown: a sentinel marks the master as down'),
    ...entry('sentinels', odownMs, '+odown: the quorum agrees'),
    ...entry('sentinels', selected?.atMs, `+selected-slave ${selected?.node}`),
    ...entry('redis', promoted?.atMs, `${promoted?.node} is promoted to master`),
    ...nodes.flatMap((node) => firstAndLast(announcements.filter((step) => step.node === node))),
    ...entry('redis', demotedMs, 'the old master is demoted to replica'),
  ];
}

function firstAndLast(steps: readonly FailoverStep[]): Entry[] {
  return steps
    .map(({ atMs, node }, i) => ({
      atMs,
      source: 'sentinels',
      text: `+switch-master to ${node}, ${i + 1} of 3`,
    }))
    .filter((_, i) => i === 0 || i === steps.length - 1);
}

function entry(source: string, atMs: number | undefined, text: string): Entry[] {
  return atMs === undefined ? [] : [{ atMs, source, text }];
}

/** A client's milestones in a failover, in milliseconds after the fault. */
export interface ClientTimeline {
  readonly heldMs: number | undefined;
  readonly movedMs: number | undefined;
  readonly firstWriteMs: number | undefined;
}

export function clientTimeline(
  events: readonly TimedEvent[],
  faultAt: number,
  oldMaster: string,
): ClientTimeline {
  const after = events.filter(({ at }) => at >= faultAt);
  const msOf = (event: TimedEvent | undefined): number | undefined => event && event.at - faultAt;
  const arrival = after.findIndex((event) => event.kind === 'connected' && event.to !== oldMaster);
  const arrived = arrival < 0 ? [] : after.slice(arrival);
  return {
    heldMs: msOf(after.find(({ kind }) => kind === 'held')),
    movedMs: msOf(arrived[0]),
    firstWriteMs: msOf(arrived.find(({ kind }) => kind === 'first-ack')),
  };
}

/** Timeline entries for one client. */
export function clientEntries(
  source: string,
  events: readonly TimedEvent[],
  faultAt: number,
  oldMaster: string,
): Entry[] {
  let connectedTo = oldMaster;
  let connected = true;
  const describe = (event: TimedEvent): string | undefined => {
    const wasConnected = connected;
    switch (event.kind) {
      case 'held':
        return 'holds its writes';
      case 'released':
        return 'resumes on the same master';
      case 'disconnected':
        connected = false;
        // A client reports each failed attempt to reconnect.
        return wasConnected ? 'connection closed' : undefined;
      case 'connected':
        connected = true;
        connectedTo = event.to;
        return event.to === oldMaster ? `reconnects to the old master, ${event.to}` : `moves to ${event.to}`;
      case 'first-ack':
        return connectedTo === oldMaster ? undefined : 'first reply from the new master';
    }
  };
  return events.flatMap((event) => {
    const text = event.at < faultAt ? undefined : describe(event);
    return text === undefined ? [] : [{ atMs: event.at - faultAt, source, text }];
  });
}
