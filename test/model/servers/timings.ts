/** The periods of `sentinel.c`, in milliseconds. The guard's rules depend on them. */
export const realTimings = {
  pingMs: 1000,
  downAfterMs: 30_000,
  infoMs: 10_000,
  eagerInfoMs: 1000,
  helloMs: 2000,
  reconfigureMs: 10_000,
  askMs: 1000,
  desyncMs: 1000,
  electionMs: 10_000,
  failoverTimeoutMs: 180_000,
  tiltAfterMs: 2000,
  tiltMs: 30_000,
};

export type Timings = Readonly<typeof realTimings>;

/** Shorter periods make shorter histories. `eagerInfoMs` stays, since the resolver depends on it. */
export const shortTimings: Timings = {
  ...realTimings,
  pingMs: 100,
  downAfterMs: 500,
  infoMs: 3000,
  helloMs: 700,
  reconfigureMs: 2000,
  askMs: 300,
  desyncMs: 300,
  electionMs: 1500,
  failoverTimeoutMs: 3000,
  tiltMs: 3000,
};

/** A sentinel reconnects to a node once per ping, and an outage must be able to outlast an early move. */
export const outageTimings: Timings = {
  ...shortTimings,
  pingMs: 1000,
  downAfterMs: 2000,
  failoverTimeoutMs: 4000,
};
