import type { RunResult } from './types.ts';

/** How much slower your client may be, to allow for a busy machine. */
const toleranceMs = 4000;

/** How many more writes may fail or be lost, because they were in flight when a server failed. */
const maxInFlight = 10;

/** Lists the ways in which your client is worse than the plain one. */
export function findRegressions(plain: RunResult, subject: RunResult): string[] {
  const regressions: (string | false)[] = [
    plain.startMs !== undefined &&
      plain.startError === undefined &&
      isLater(subject.startMs, plain.startMs) &&
      `starts after ${formatMs(subject.startMs)}; the plain client after ${formatMs(plain.startMs)}`,
    plain.startError === undefined &&
      subject.startError !== undefined &&
      `does not start: ${subject.startError}`,
    plain.works && !subject.works && `does not recover: ${subject.firstError ?? 'no error'}`,
    losesMore(plain, subject) && `loses ${subject.lost} writes; the plain client loses ${plain.lost}`,
    plain.works &&
      subject.failed > plain.failed * 1.5 + maxInFlight &&
      `fails ${subject.failed} writes; the plain client fails ${plain.failed}. First error: ${subject.firstError ?? ''}`,
    plain.failsAfterMs !== undefined &&
      !plain.works &&
      !subject.works &&
      isLater(subject.failsAfterMs, plain.failsAfterMs) &&
      `the first write fails after ${formatMs(subject.failsAfterMs)}; the plain client after ${formatMs(plain.failsAfterMs)}`,
    plain.works &&
      subject.gapMs > plain.gapMs * 1.5 + toleranceMs &&
      `pauses for ${formatMs(subject.gapMs)}; the plain client for ${formatMs(plain.gapMs)}`,
    plain.closeMs !== undefined &&
      isLater(subject.closeMs, plain.closeMs) &&
      `closes after ${formatMs(subject.closeMs)}; the plain client after ${formatMs(plain.closeMs)}`,
  ];
  return regressions.filter((one) => one !== false);
}

/** Whether your client loses more acknowledged writes than the plain one. */
export function losesMore(plain: RunResult, subject: RunResult): boolean {
  return subject.lost > plain.lost + maxInFlight;
}

function isLater(subject: number | undefined, plain: number): boolean {
  return subject === undefined || subject > plain * 1.5 + toleranceMs;
}

function formatMs(duration: number | undefined): string {
  return duration === undefined ? 'an unlimited time' : `${Math.round(duration)} ms`;
}
