import { addressKey } from '@switchmaster/core/internal';
import type { WatchEvent } from '../../terminal/event.ts';

type SentinelEvent = Extract<WatchEvent, { type: 'event' }>;

/** The feeds receive their copies of an event within this time. */
const maxSkewMs = 1000;

/** Each master's feed receives every event of its sentinels. This selects the one copy that is printed. */
export class EventLabels {
  readonly #names: readonly string[];
  /** For each sentinel, the feed that last printed an unlabeled event. Masters can have different sentinels. */
  readonly #lastUnlabeled = new Map<string, { readonly name: string; readonly at: number }>();

  /** `names` are the watched masters. */
  constructor(names: readonly string[]) {
    this.#names = names;
  }

  /** How to print an event from the feed of the master `name`. An event of no watched master has no label. */
  classify(event: WatchEvent, name: string): 'labeled' | 'unlabeled' | 'duplicate' {
    if (this.#names.length === 1) return 'unlabeled';
    if (event.type !== 'event') return 'labeled';
    const subject = masterNameOf(event);
    if (subject === name) return 'labeled';
    if (subject !== undefined && this.#names.includes(subject)) return 'duplicate';
    const sentinel = addressKey(event.sentinel);
    const last = this.#lastUnlabeled.get(sentinel);
    if (last && last.name !== name && event.at - last.at < maxSkewMs) return 'duplicate';
    this.#lastUnlabeled.set(sentinel, { name, at: event.at });
    return 'unlabeled';
  }
}

function masterNameOf({ channel, payload }: SentinelEvent): string | undefined {
  const args = payload.split(' ');
  if (channel === '+switch-master') return args[0];
  const [type, ownName, , , separator, masterName] = args;
  if (type === 'master') return ownName;
  return separator === '@' ? masterName : undefined;
}
