import { Agent, get } from 'node:http';

/**
 * Sends requests back to back on one keep-alive connection, until one fails because the server has closed. Resolves
 * with the status of each response.
 */
export async function requestUntilClosed(url: string, signal: AbortSignal): Promise<(number | undefined)[]> {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const request = (): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      get(url, { agent, signal }, (response) =>
        response.resume().on('end', () => resolve(response.statusCode)),
      ).on('error', reject);
    });
  const statuses: (number | undefined)[] = [];
  try {
    for (;;) statuses.push(await request());
  } catch {
    return statuses;
  } finally {
    agent.destroy();
  }
}
