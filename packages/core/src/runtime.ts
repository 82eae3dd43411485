export const isBun: boolean = 'bun' in process.versions;

/** `false` on Bun and Deno, which only emulate the event loop and the sockets of Node.js. */
export const isNode: boolean = !('deno' in process.versions) && !isBun;
