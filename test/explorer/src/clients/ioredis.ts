import { createRedis } from '@switchmaster/ioredis';
import type { Call } from '../transcript.ts';
import { commonOptions, type ClientFactory } from './client.ts';
import { errorText } from './errors.ts';
import { LibraryClient, type Library } from './library.ts';

type Results = readonly (readonly [error: Error | null, value: unknown])[] | null;

/** ioredis tracks the state of its connection only if these are called by name. */
const methods = /^(SELECT|AUTH|QUIT|WAIT|(UN)?WATCH|DISCARD|\w*SUBSCRIBE)$/;

export const create: ClientFactory = ({ resolver, options }, transcript) => {
  const redis = createRedis(resolver.asResolver, {
    ...commonOptions(options),
    protocol: options.resp3 ? 3 : 2,
    ...(options.inFlight !== 'harmless' && { autoResendUnfulfilledCommands: options.inFlight === 'resend' }),
    ...(options.timeoutMs && { commandTimeout: options.timeoutMs }),
    retryStrategy: () => 50,
  });
  redis.on('error', (error) => transcript.error(errorText(error)));
  redis.on('message', (channel: string, payload: string) => transcript.message('message', channel, payload));
  redis.on('pmessage', (_, channel: string, payload: string) =>
    transcript.message('pmessage', channel, payload),
  );
  const library: Library = {
    isReady: true,
    call(call) {
      if (call.command.name === 'MULTI') return redis.multi({ pipeline: false });
      return call.command.name === 'EXEC'
        ? redis.exec().then(flatten)
        : (invoke(redis, call) as Promise<unknown>);
    },
    transaction: (calls) => run(redis.multi(), calls),
    pipeline: (calls) => run(redis.pipeline(), calls),
    close: () => redis.quit(),
    destroy: () => redis.disconnect(),
  };
  return new LibraryClient(library, transcript, options.pipelines);
};

function invoke(target: object, { command: { name }, args }: Call): unknown {
  const [method, methodArgs] = methods.test(name) ? [name.toLowerCase(), args.slice(1)] : ['call', args];
  return Reflect.apply(Reflect.get(target, method) as () => unknown, target, methodArgs);
}

function run(batch: { exec(): Promise<Results> }, calls: readonly Call[]): Promise<unknown> {
  for (const call of calls) invoke(batch, call);
  return batch.exec().then(flatten);
}

function flatten(results: Results): unknown {
  return results?.map(([error, value]) => error ?? value);
}
