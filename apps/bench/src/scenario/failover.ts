import type { Observation, Observer, SentinelEvent } from '@switchmaster/testing';

/** The time of a failover step, in milliseconds after the fault, and the node it concerns. */
export interface FailoverStep {
  readonly atMs: number;
  readonly node: string;
}

/** The timeline of a failover. Times are in milliseconds after the fault. */
export interface Failover {
  /** The first `+sdown` and the first `+odown` for the master. */
  readonly sdownMs: number | undefined;
  readonly odownMs: number | undefined;
  readonly selected: FailoverStep | undefined;
  readonly promoted: FailoverStep | undefined;
  /** One per sentinel that published `+switch-master`, in order. */
  readonly announcements: readonly FailoverStep[];
  readonly demotedMs: number | undefined;
  /** The sentinels failed over a second time, so the results do not describe a single failover. */
  readonly superseded: boolean;
}

/** Extracts the failover timeline from the sentinel events and role changes recorded after the fault. */
export function readFailover(
  { events, roleChanges }: Pick<Observer, 'events' | 'roleChanges'>,
  faultAt: number,
  oldMaster: string,
): Failover {
  const published = events.filter(({ wallMs }) => wallMs >= faultAt);
  const roles = roleChanges.filter(({ wallMs }) => wallMs >= faultAt);
  const msOf = (observation: Observation | undefined): number | undefined =>
    observation && observation.wallMs - faultAt;
  const masterEventMs = (name: string): number | undefined =>
    msOf(published.find(({ channel, payload }) => channel === name && payload.startsWith('master ')));
  const step = (event: SentinelEvent, position: number): FailoverStep => {
    const fields = event.payload.split(' ');
    return { atMs: event.wallMs - faultAt, node: `${fields[position]}:${fields[position + 1]}` };
  };

  const selected = published.find(({ channel }) => channel === '+selected-slave');
  const promoted = roles.find(({ node, role }) => node !== oldMaster && role === 'master');
  // <master name> <old ip> <old port> <new ip> <new port>
  const announcements = published
    .filter(({ channel }) => channel === '+switch-master')
    .map((event) => step(event, 3));
  return {
    sdownMs: masterEventMs('+sdown'),
    odownMs: masterEventMs('+odown'),
    // slave <name> <ip> <port> @ <master name> <ip> <port>
    selected: selected && step(selected, 2),
    promoted: promoted && { atMs: promoted.wallMs - faultAt, node: promoted.node },
    announcements,
    demotedMs: msOf(roles.find(({ node, role }) => node === oldMaster && role === 'replica')),
    superseded: new Set(announcements.map(({ node }) => node)).size > 1,
  };
}
