import { formatAddress, ReplyError } from '@switchmaster/core';
import { isRowOf } from '../doctor/survey.ts';
import { toRows } from '../replies.ts';
import type { Line } from '../line.ts';
import { rewriteConfig } from './node-commands.ts';
import type { Preference } from './plan.ts';
import type { Scene } from './scene.ts';
import { setPatience } from './patience.ts';
import { Hopeless, until } from './until.ts';

/** Sets the priorities, and waits until every sentinel has read them. */
export async function prefer(scene: Scene, signal: AbortSignal): Promise<string> {
  const { preferred, sentinels, plan, limits, patient } = scene;
  for (const { line, preference } of preferred) await setPriority(line, preference.priority);
  if (patient) await setPatience(scene, patient.patience.downAfterMs);
  if (preferred.length === 0) return `the sentinels choose ${scene.candidate.where} as it is`;
  const deadline = performance.now() + limits.preferMs;
  await Promise.all(
    sentinels.map((sentinel) =>
      until(async () => (await seesAll(sentinel, plan.name, plan.preferences)) || undefined, {
        deadline,
        intervalMs: 50,
        what: `the priorities at sentinel ${sentinel.where}`,
        signal,
      }),
    ),
  );
  return preferred
    .map(({ preference: { address, before, priority } }) => {
      return `replica-priority of ${formatAddress(address)}: ${before}, now ${priority}`;
    })
    .join('; ');
}

/** Restores the priorities. Sentinels had the replicas save the temporary ones, so the files are written again. */
export async function restore(scene: Scene): Promise<string> {
  const { preferred, patient, facts } = scene;
  const failures: string[] = [];
  const attempt = async (what: string, change: () => Promise<void>): Promise<void> => {
    await change().catch((error: unknown) => failures.push(`${what}: ${(error as Error).message}`));
  };
  for (const { line, preference } of preferred) {
    await attempt(`CONFIG SET replica-priority ${preference.before} at ${line.where}`, async () => {
      await setPriority(line, preference.before);
      if (facts.promotedAt !== undefined) await rewriteConfig(line);
    });
  }
  if (patient) {
    const { before } = patient.patience;
    const what = `SENTINEL SET ${scene.plan.name} down-after-milliseconds ${before} at ${patient.line.where}`;
    await attempt(what, () => setPatience(scene, before));
  }
  if (failures.length > 0) throw new Error(`not set back: ${failures.join('; ')}`);
  return preferred.length === 0 ? 'no priority was changed' : 'the priorities are what they were';
}

async function setPriority(line: Line, priority: number): Promise<void> {
  try {
    await line.request('CONFIG', 'SET', 'replica-priority', priority);
  } catch (error) {
    if (error instanceof ReplyError) throw new Hopeless(`${line.where} refuses CONFIG SET: ${error.message}`);
    throw error;
  }
}

async function seesAll(sentinel: Line, name: string, preferences: readonly Preference[]): Promise<boolean> {
  const rows = toRows(await sentinel.request('SENTINEL', 'REPLICAS', name));
  return preferences.every(({ address, priority }) => {
    return rows.find((row) => isRowOf(row, address))?.get('slave-priority') === String(priority);
  });
}
