/** Written in place of a command that must not run, because ioredis expects a reply. */
export const ping = '*1\r\n$4\r\nping\r\n';
