import type { Advice } from './advice.ts';
import type { Evidence } from './evidence.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/**
 * - `problem`: something is broken now, or a failover would fail or lose data.
 * - `warning`: it works now, but a failure would do more damage than necessary.
 * - `note`: for information.
 */
export type Severity = 'problem' | 'warning' | 'note';

export const severities: readonly Severity[] = ['problem', 'warning', 'note'];

/** One thing that is wrong. Its strings are whole sentences without line breaks. */
export interface Finding {
  readonly severity: Severity;
  /** What is wrong, with the values that show it. */
  readonly what: string;
  /** Why that matters. */
  readonly why: string;
  /** What to do about it. A string if there are no commands to run. */
  readonly todo: Advice | string;
  /** The affected servers, as `host:port`. */
  readonly about: readonly string[];
  /** Set if the fault is a lack of replicas, so that the findings about those replicas explain it. */
  readonly lacksReplicas?: boolean;
}

/** Checks a snapshot for one kind of fault. Rules do no I/O. */
export interface Rule {
  /** In kebab case, as `--rule` and `--ignore` take it. */
  readonly name: string;
  /** What it detects, for `--help`. */
  readonly summary: string;
  /** What the check needs, besides a sentinel that reports the master. Without it, an empty result proves nothing. */
  readonly evidence: readonly Evidence[];
  /**
   * Whether a finding of severity `problem` stops a switchover unless `--force` is passed. Set it if the fault would
   * break a failover, or cause an outage after it.
   */
  readonly blocksSwitchover: boolean;
  check(snapshot: Snapshot): readonly Finding[];
}
