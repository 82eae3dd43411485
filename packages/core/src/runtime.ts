export const isDeno: boolean = 'deno' in process.versions;

/** `false` on Bun and Deno, which only emulate the event loop and the sockets of Node.js. */
export const isNode: boolean = !isDeno && !('bun' in process.versions);

/**
 * An older Node.js could connect, and fail only in a failover. An older Bun does not check that a certificate names the
 * server's IP address, and can deliver a request after its timeout.
 */
export function checkRuntime(packageName = 'switchmaster'): void {
  const { node, bun = '' } = process.versions;
  if (isNode && Number.parseInt(node, 10) < 26)
    throw new Error(`${packageName} needs Node.js 26 or later, but this is ${process.version}.`);
  if (/^1\.[0-4]\./.test(bun)) throw new Error(`${packageName} needs Bun 1.5 or later, but this is ${bun}.`);
}
