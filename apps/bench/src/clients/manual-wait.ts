import type { ClientSpec } from './types.ts';

/**
 * Wraps a client so that each batch of writes is followed by one `WAIT`, as an application would do manually.
 * Compare it with `durable`.
 */
export function withManualWait(connect: ClientSpec['connect']): ClientSpec['connect'] {
  return async (deployment, options) => {
    const client = await connect(deployment, options);
    let pendingWait: Promise<unknown> | undefined;
    const confirm = (): Promise<unknown> =>
      Promise.resolve().then(() => {
        pendingWait = undefined;
        return client.wait?.(1, 500);
      });
    return {
      ...client,
      set: async (key, value) => {
        const reply = client.set(key, value);
        const replicas = await (pendingWait ??= confirm());
        if (replicas === 0) throw new Error('No replica confirmed the write.');
        return await reply;
      },
    };
  };
}
