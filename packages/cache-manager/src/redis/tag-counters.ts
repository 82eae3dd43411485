// Cacheable invalidates a tag by reading its counter and writing the next number. After a failed, outdated or overtaken
// read, that number is too low, and would make invalidated entries valid again. So every write of a counter raises it.

import { Failure } from './failure.ts';
import { versionOf } from '../layout/cacheable-tags.ts';
import type { Command } from './request.ts';
import { isForbidden } from './server-errors.ts';

/** Takes the arguments of `SET`. If it is resent, the counter skips a version, which is harmless. */
const raiseScript = `
local stored = tonumber(string.match(redis.call('GET', KEYS[1]) or '', '%d+') or '-1')
ARGV[1] = string.gsub(ARGV[1], '%d+', function(version)
  return string.format('%d', math.max(tonumber(version), stored + 1))
end, 1)
return redis.pcall('SET', KEYS[1], unpack(ARGV))`;

export class TagCounters {
  readonly #request: (command: Command) => Promise<unknown>;
  #isEvalDenied = false;

  /** @param request Resolves with the reply or a failure. */
  constructor(request: (command: Command) => Promise<unknown>) {
    this.#request = request;
  }

  /** Runs the `SET` of a counter with a version above the stored one. Resolves with the reply or a failure. */
  async raise(set: Command): Promise<unknown> {
    const version = versionOf(set[2] ?? '');
    if (version === undefined) return await this.#request(set);
    if (!this.#isEvalDenied) {
      const reply = await this.#request(['EVAL', raiseScript, '1', ...set.slice(1)]);
      if (!(reply instanceof Failure && isForbidden(reply.cause))) return reply;
      this.#isEvalDenied = true;
    }
    return await this.#raiseWithoutScript(set, version);
  }

  /** Not atomic: another process can write between the two commands. */
  async #raiseWithoutScript([, name = '', value = '']: Command, version: number): Promise<unknown> {
    const reply = await this.#request(['GET', name]);
    if (reply instanceof Failure) return reply;
    const stored = versionOf(String(reply)) ?? -1;
    const raised = value.replace(/\d+/, String(Math.max(version, stored + 1)));
    return await this.#request(['SET', name, raised]);
  }
}
