import type { NodeAddress } from '../../address.ts';
import { toAddress } from '../../wire/resp/fields.ts';
import type { FailoverStage, Notice } from './sentinel-messages.ts';

const stageOfChannel: ReadonlyMap<string, FailoverStage> = new Map([
  ['+selected-slave', 'selected'],
  ['+failover-state-send-slaveof-noone', 'promoting'],
  ['+failover-state-wait-promotion', 'waiting'],
  ['+promoted-slave', 'promoted'],
]);

const abortChannels = [
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  // Valkey 9 publishes this in a coordinated failover.
  '-failover-abort-master-timeout',
];
const changeChannels = [
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+slave',
  '+slave-reconf-done',
  '+convert-to-slave',
  '+fix-slave-config',
  '+failover-end',
  '+failover-end-for-timeout',
  '+sentinel',
  '+sentinel-address-switch',
  '+sentinel-address-update',
  '+reset-master',
  '+monitor',
  '+reboot',
];

export const switchChannel = '+switch-master';

/** The channels to subscribe to, as named in Redis's `sentinel.c`. The CLI has its own list, in `watch/event.ts`. */
export const CHANNELS: readonly string[] = [
  switchChannel,
  '+try-failover',
  ...stageOfChannel.keys(),
  ...abortChannels,
  ...changeChannels,
];

/** Parses an event into a master name and a notice. Returns `undefined` if the payload has an unknown format. */
export function parseNotice(channel: string, payload: string): [name: string, notice: Notice] | undefined {
  const fields = payload.split(' ');
  if (channel === switchChannel) return parseSwitch(fields);
  const subject = parseEventSubject(fields);
  if (subject === undefined) return undefined;
  const stage = stageOfChannel.get(channel);
  if (stage !== undefined) return [subject.name, { kind: 'failover', stage, candidate: subject.address }];
  if (channel === '+try-failover') return [subject.name, { kind: 'begun' }];
  if (abortChannels.includes(channel)) return [subject.name, { kind: 'aborted' }];
  const masterDown = subject.type === 'master' && (channel === '+sdown' || channel === '+odown');
  return [subject.name, { kind: masterDown ? 'down' : 'changed' }];
}

function parseSwitch(fields: readonly string[]): [string, Notice] | undefined {
  const [name, fromHost, fromPort, toHost, toPort] = fields;
  const from = toAddress(fromHost, fromPort);
  const to = toAddress(toHost, toPort);
  return name && from && to ? [name, { kind: 'switched', from, to }] : undefined;
}

/** Parses `<type> <name> <host> <port>[ @ <master name> <host> <port>]`. The returned name is always the master's. */
function parseEventSubject(
  fields: readonly string[],
): { type: string; name: string; address: NodeAddress } | undefined {
  const [type, own, host, port, at, masterName] = fields;
  const address = toAddress(host, port);
  const name = type === 'master' ? own : at === '@' ? masterName : undefined;
  return type && name && address ? { type, name, address } : undefined;
}
