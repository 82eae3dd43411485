import type { ApiError, FaultName, LaneName, LaneRequest } from '../src/page/messages.ts';

export async function inflict(fault: FaultName): Promise<void> {
  await post(`/api/faults/${fault}`, {});
}

export async function setLane(lane: LaneName, change: LaneRequest): Promise<void> {
  await post(`/api/lanes/${lane}`, change);
}

/** Rejects with a message that the page can show. The outcome arrives as an event. */
async function post(path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) }).catch(
    (error: unknown) => {
      throw new Error('The application does not answer.', { cause: error });
    },
  );
  if (response.ok) return;
  const answer = (await response.json().catch(() => ({}))) as Partial<ApiError>;
  throw new Error(answer.message ?? `The application answered ${response.status}.`);
}
