import { GlideClient, type Batch, type Decoder, type GlideString } from '@valkey/valkey-glide';
import { ruleOf } from './commands.ts';
import type { Following } from './following.ts';

type Method = (...args: readonly unknown[]) => unknown;

const followingOf: unique symbol = Symbol('switchmaster.following');

interface Followed {
  readonly [followingOf]: Following;
}

/** An object with all of GLIDE's methods, that is a `GlideClient` for `instanceof` as well. */
export function clientOf(following: Following): GlideClient {
  return Object.create(methods, { [followingOf]: { value: following } }) as GlideClient;
}

/** The methods that are not simply passed on to the current master's client. */
const own = {
  close(this: Followed, message?: string): void {
    this[followingOf].close(message);
  },
  getPubSubMessage(this: Followed) {
    return this[followingOf].messages.next();
  },
  tryGetPubSubMessage(this: Followed, decoder?: Decoder) {
    return this[followingOf].messages.take(decoder);
  },
  customCommand(this: Followed, words: GlideString[], ...options: readonly unknown[]) {
    const call = { name: 'customCommand', args: [words, ...options], words };
    return ruleOf(String(words[0]))(this[followingOf], call);
  },
  exec(this: Followed, batch: Batch, raiseOnError: boolean, options?: object) {
    return this[followingOf].transactions.exec(batch, raiseOnError, options);
  },
  watch(this: Followed, keys: GlideString[]) {
    return this[followingOf].transactions.watch(keys);
  },
  unwatch(this: Followed) {
    return this[followingOf].transactions.unwatch();
  },
};

/** These need no connection. */
const local: ReadonlySet<string> = new Set(['constructor', 'getStatistics']);

const methods: object = Object.assign(Object.create(GlideClient.prototype) as object, ofGlide(), own);

/** Each method of GLIDE gives its call to the client of the current master. */
function ofGlide(): Record<string, Method> {
  const found: Record<string, Method> = {};
  for (
    let type = GlideClient.prototype as object;
    type !== Object.prototype;
    type = Object.getPrototypeOf(type) as object
  ) {
    for (const name of Object.getOwnPropertyNames(type)) {
      if (!local.has(name)) found[name] = passedOn(name);
    }
  }
  return found;
}

function passedOn(name: string): Method {
  const rule = ruleOf(name);
  return function method(this: Followed, ...args: readonly unknown[]) {
    return rule(this[followingOf], { name, args });
  };
}
