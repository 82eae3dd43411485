/** Shares the seeds `first` to `first + count - 1` among `clusters` concurrent runs. Rejects once all have ended. */
export async function runSideBySide(
  { seed: first, failovers: count, clusters }: { seed: number; failovers: number; clusters: number },
  run: (seeds: Iterable<number>, index: number) => Promise<void>,
): Promise<void> {
  const seeds = Array.from({ length: count }, (_, i) => first + i).values();
  const runs = await Promise.allSettled(
    Array.from({ length: Math.min(clusters, count) }, (_, index) => run(seeds, index)),
  );
  for (const result of runs) if (result.status === 'rejected') throw result.reason;
}
