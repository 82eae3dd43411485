/** When to have the sentinels replace a master that is gone; see docs/guard.md. */
export interface GuardOptions {
  /**
   * How long a master whose process is gone has to come back, in milliseconds: longer than its supervisor needs to
   * restart it. Default 200.
   */
  readonly graceMs?: number | undefined;
  /**
   * How long a master may be silent without refusing connections, in milliseconds: it hangs, or its host is
   * gone. `false`: leave that to `down-after-milliseconds`. Default 15000.
   */
  readonly silentMs?: number | false | undefined;
  /** Only tell, by the event `guard`, what would be done. Default `false`. */
  readonly dryRun?: boolean | undefined;
}

export interface GuardSettings {
  readonly graceMs: number;
  /** `undefined`: silence is left to the sentinels. */
  readonly silentMs: number | undefined;
  readonly dryRun: boolean;
}
