// Cacheable invalidates a tag by writing a new version to its counter. If a version recurs, invalidated entries are valid
// again. So every write raises the stored version, whatever Cacheable has chosen, and even if it is resent. The step is
// random, because a crash may have lost versions above the stored one.

import { Failure } from './failure.ts';
import { versionOf } from '../layout/cacheable-tags.ts';
import { random } from '../random.ts';
import type { Command } from './request.ts';
import { isForbidden } from './server-errors.ts';

/** A larger step would make a recurrence less likely, but a version is a double, which stays exact for 10^9 writes. */
const stepLimit = 2 ** 24;

/**
 * Takes a counter whose version is the step. If it is resent, the counter skips a version, which is harmless. The format
 * `%d` would overflow, on a 32-bit server after a few hundred writes.
 */
const raiseScript = `
local stored = tonumber(string.match(redis.call('GET', KEYS[1]) or '', '%d+') or '0')
local raised = string.gsub(ARGV[1], '%d+', function(step)
  return string.format('%.0f', stored + step)
end, 1)
return redis.pcall('SET', KEYS[1], raised)`;

export class TagCounters {
  readonly #request: (command: Command) => Promise<unknown>;
  #isEvalDenied = false;

  /** @param request Resolves with the reply or a failure. */
  constructor(request: (command: Command) => Promise<unknown>) {
    this.#request = request;
  }

  /** Runs the `SET` of a counter with a version above the stored one. Resolves with the reply or a failure. */
  async raise(set: Command): Promise<unknown> {
    const [, name = '', counter = ''] = set;
    if (versionOf(counter) === undefined) return await this.#request(set);
    const step = random.between(1, stepLimit);
    if (!this.#isEvalDenied) {
      const reply = await this.#request(['EVAL', raiseScript, '1', name, withVersion(counter, step)]);
      if (!(reply instanceof Failure && isForbidden(reply.cause))) return reply;
      this.#isEvalDenied = true;
    }
    return await this.#raiseWithoutScript(name, counter, step);
  }

  /** Not atomic: another process can write between the two commands. */
  async #raiseWithoutScript(name: string, counter: string, step: number): Promise<unknown> {
    const reply = await this.#request(['GET', name]);
    if (reply instanceof Failure) return reply;
    const stored = versionOf(String(reply)) ?? 0;
    return await this.#request(['SET', name, withVersion(counter, stored + step)]);
  }
}

function withVersion(counter: string, version: number): string {
  return counter.replace(/\d+/, String(version));
}
