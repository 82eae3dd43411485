/**
 * Treats `-h host` as a host, as redis-cli does, and a lone `-h` as `--help`. Without this, a health check with `-h
 * host` would print help and exit with 0.
 */
export function normalizeHelpFlag(argv: readonly string[]): string[] {
  if (argv[0] === 'complete') return [...argv];
  return argv.map((arg, i) => {
    const next = argv[i + 1];
    const isAlone = i > 0 && (next === undefined || next.startsWith('-'));
    return arg === '-h' && isAlone ? '--help' : arg;
  });
}
