/** The errors of servers that have been reached, so that their address is not the problem. */
export const reachedServerErrors: WeakSet<Error> = new WeakSet();
