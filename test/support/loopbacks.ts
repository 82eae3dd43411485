/* Only Linux routes all of 127.0.0.0/8. The kit needs that for separate hosts, and to tell servers from clients. */
import { describe as describeAlways, type TestContext } from 'vitest';

export const hasLoopbacks: boolean = process.platform === 'linux';
const reason = 'needs loopback addresses other than 127.0.0.1, which only Linux has by default';

/**
 * A loopback address used only by this process, if the OS has several. A server needs it if a test relies on its port
 * staying closed, or reopens it: on 127.0.0.1, any other process can take the port.
 */
export const loopback: string = hasLoopbacks
  ? `127.${1 + ((process.pid >> 8) % 254)}.${process.pid & 255}.1`
  : '127.0.0.1';

/** Skips the calling test on a system with a single loopback address. */
export function requireLoopbacks({ skip }: Pick<TestContext, 'skip'>): void {
  skip(!hasLoopbacks, reason);
}

/** Like Vitest's `describe()`, but skips the suite and its hooks on a system with a single loopback address. */
export function describe(title: string, suite: () => void): void {
  describeAlways.runIf(hasLoopbacks)(hasLoopbacks ? title : `${title} (${reason})`, () => {
    suite();
  });
}
