/** `false` on Bun and Deno, which only emulate the event loop and the sockets of Node.js. */
export const isNode: boolean = !('deno' in process.versions) && !('bun' in process.versions);

/** Bun 1.3 sends no reset, and a TCP socket that TLS wraps keeps its process alive. Bun 1.5 behaves like Node.js. */
export function canResetTls(): boolean {
  return !/^1\.[0-4]\./.test(process.versions['bun'] ?? '');
}

/** A preload hook may be added to an image with any Node.js. An older one could connect, and fail only in a failover. */
export function checkNodeVersion(packageName: string): void {
  if (isNode && Number.parseInt(process.versions.node, 10) < 26)
    throw new Error(`${packageName} needs Node.js 26 or later, but this is ${process.version}.`);
}
