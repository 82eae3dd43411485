import type { ApiError, FaultName, LaneName, LaneRequest } from '../src/page/messages.ts';

export async function injectFault(fault: FaultName): Promise<void> {
  await post(`/api/faults/${fault}`, {});
}

export async function setLane(lane: LaneName, change: LaneRequest): Promise<void> {
  await post(`/api/lanes/${lane}`, change);
}

/** Rejects with a message for the user. The result of a successful request arrives as an event. */
async function post(path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) }).catch(
    (error: unknown) => {
      throw new Error('Cannot reach the application.', { cause: error });
    },
  );
  if (response.ok) return;
  const failure = (await response.json().catch(() => ({}))) as Partial<ApiError>;
  throw new Error(failure.message ?? `The request failed with status ${response.status}.`);
}
