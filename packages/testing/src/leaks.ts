import { eventually, type WaitOptions } from './eventually.ts';

/** How many handles of each kind keep this process alive: `TCPSocketWrap`, `TCPServerWrap`, `Timeout`, … */
export type HandleCounts = Readonly<Record<string, number>>;

/**
 * Counts the handles that keep this process alive. Handles that were `unref()`ed are not counted.
 *
 * @example
 * ```ts
 * const before = snapshotHandles();
 * await useAndClose();
 * await expectNoLeaks(before);
 * ```
 */
export function snapshotHandles(): HandleCounts {
  const counts: Record<string, number> = {};
  for (const kind of process.getActiveResourcesInfo()) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

/**
 * Waits until there are no more handles of any kind than in `before`.
 *
 * @throws on timeout. The message names the kinds of handle that leaked.
 */
export async function expectNoLeaks(before: HandleCounts, options: WaitOptions = {}): Promise<void> {
  const check = (): void => {
    const leaked = Object.entries(snapshotHandles()).flatMap(([kind, count]) => {
      const extra = count - (before[kind] ?? 0);
      return extra > 0 ? [`${extra} × ${kind}`] : [];
    });
    if (leaked.length > 0) throw new Error(`left over: ${leaked.join(', ')}`);
  };
  await eventually(check, { what: 'handles to be closed', ...options });
}
