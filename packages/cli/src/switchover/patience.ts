import { ReplyError } from '@switchmaster/core';
import type { Scene } from './scene.ts';
import { Hopeless } from './until.ts';

/** Sets `down-after-milliseconds` at the sentinel that would demote the old master if this process died. */
export async function setPatience({ patient, plan }: Scene, downAfterMs: number): Promise<void> {
  try {
    await patient?.line.request('SENTINEL', 'SET', plan.name, 'down-after-milliseconds', downAfterMs);
  } catch (error) {
    if (error instanceof ReplyError)
      throw new Hopeless(`sentinel ${patient?.line.where} refuses SENTINEL SET: ${error.message}`);
    throw error;
  }
}
