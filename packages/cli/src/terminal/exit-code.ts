/** Exit codes. Scripts depend on them, so their meaning never changes. */
export const exitCodes = {
  ok: 0,
  /** The command found a problem, or failed. */
  failed: 1,
  /** The command line, the environment or the config file is invalid. Nothing was changed. */
  usage: 2,
  /** No sentinel responds, or none monitors the name. */
  unreachable: 3,
  /** Interrupted by Ctrl-C, SIGTERM or SIGHUP. Changes were rolled back first. */
  interrupted: 130,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];
