/**
 * `-h host` names a host, as in redis-cli. Otherwise a health check would print help and exit with 0. A lone `-h` asks
 * for help.
 */
export function normalizeHelpFlag(argv: readonly string[]): string[] {
  if (argv[0] === 'complete') return [...argv];
  return argv.map((arg, i) => {
    const next = argv[i + 1];
    const isAlone = i > 0 && (next === undefined || next.startsWith('-'));
    return arg === '-h' && isAlone ? '--help' : arg;
  });
}
