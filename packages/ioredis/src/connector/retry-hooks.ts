type RetryStrategy = (this: RetryHooks, times: number) => number | void | null;
type ReconnectOnError = (this: RetryHooks, error: Error) => boolean | 1 | 2;

/** ioredis calls these options as methods, so `this` is the options object. */
export interface RetryHooks {
  retryStrategy?: RetryStrategy | null | undefined;
  reconnectOnError?: ReconnectOnError | null | undefined;
}

/** Replaces the user's `retryStrategy` and `reconnectOnError`. Each method receives the user's hook and may call it. */
export interface RetryPolicy {
  nextDelay(userHook: () => ReturnType<RetryStrategy>): ReturnType<RetryStrategy>;
  reconnects(error: Error, userHook: () => ReturnType<ReconnectOnError>): ReturnType<ReconnectOnError>;
}

const policies = new WeakMap<RetryHooks, RetryPolicy>();

const wrapRetryStrategy = createWrapper<number, ReturnType<RetryStrategy>>((policy, _, userHook) =>
  policy.nextDelay(userHook),
);
const wrapReconnectOnError = createWrapper<Error, ReturnType<ReconnectOnError>>((policy, error, userHook) =>
  policy.reconnects(error, userHook),
);

/** Wraps both hooks in `options`, so that ioredis calls `policy`. */
export function wrapRetryHooks(options: RetryHooks, policy: RetryPolicy): void {
  const { retryStrategy: retry, reconnectOnError: reconnect } = options;
  policies.set(options, policy);
  options.retryStrategy = wrapRetryStrategy(typeof retry === 'function' ? retry : neverRetry);
  options.reconnectOnError = wrapReconnectOnError(
    typeof reconnect === 'function' ? reconnect : neverReconnect,
  );
}

function neverRetry(): void {}

function neverReconnect(): boolean {
  return false;
}

type Hook<Argument, Result> = (this: RetryHooks, argument: Argument) => Result;

/** Each hook is wrapped once: clients with the same hook share the wrapper, and duplicates inherit it. */
function createWrapper<Argument, Result>(
  decide: (policy: RetryPolicy, argument: Argument, userHook: () => Result) => Result,
): (hook: Hook<Argument, Result>) => Hook<Argument, Result> {
  const wrappers = new WeakMap<Hook<Argument, Result>, Hook<Argument, Result>>();
  return (hook) => {
    const wrapper =
      wrappers.get(hook) ??
      function wrapped(this: RetryHooks, argument: Argument): Result {
        const userHook = (): Result => hook.call(this, argument);
        const policy = policies.get(this);
        return policy ? decide(policy, argument, userHook) : userHook();
      };
    wrappers.set(hook, wrapper).set(wrapper, wrapper);
    return wrapper;
  };
}
