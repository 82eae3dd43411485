import { isList, type Value } from '../resp.ts';
import { hidden, type Call, type Transcript } from '../transcript.ts';
import type { Client } from './client.ts';
import { errorText } from './errors.ts';

/** The calls of a client library. In a list of results, an error stands for a failed command. */
export interface Library {
  readonly isReady: boolean;
  call(call: Call): Promise<unknown>;
  transaction(calls: readonly Call[]): Promise<unknown>;
  pipeline(calls: readonly Call[]): Promise<unknown>;
  close(): Promise<unknown>;
  destroy(): void;
}

const outsidePipelines = /MULTI|EXEC|DISCARD|WATCH|SELECT|AUTH|SUBSCRIBE|QUIT/;

/** Sends a complete transaction as a whole, and with the option `pipelines` other groups as a pipeline. */
export class LibraryClient implements Client {
  readonly #library: Library;
  readonly #transcript: Transcript;
  readonly #usesPipelines: boolean;

  constructor(library: Library, transcript: Transcript, usesPipelines: boolean = false) {
    this.#library = library;
    this.#transcript = transcript;
    this.#usesPipelines = usesPipelines;
  }

  get isReady(): boolean {
    return this.#library.isReady;
  }

  writesFor(calls: readonly Call[]): (() => void)[] {
    return [
      () => {
        for (const call of calls) this.#transcript.send(call);
        for (let sent = 0; sent < calls.length;) sent += this.#sendFirst(calls.slice(sent));
      },
    ];
  }

  close(): void {
    const transcript = this.#transcript;
    transcript.end();
    transcript.pending++;
    void this.#library
      .close()
      .catch((error: unknown) => transcript.error(errorText(error as Error)))
      .finally(() => transcript.pending--);
  }

  destroy(): void {
    this.#library.destroy();
  }

  /** Makes one call to the library, and returns how many commands it has. */
  #sendFirst(calls: readonly Call[]): number {
    const library = this.#library;
    const [first] = calls as [Call];
    const end = calls.findIndex(({ command }) => /^(EXEC|DISCARD)$/.test(command.name));
    if (first.command.name === 'MULTI' && calls[end]?.command.name === 'EXEC') {
      const result = library.transaction(calls.slice(1, end));
      return this.#answer(calls.slice(0, end + 1), result, (reply, at) => (at < end ? hidden : reply));
    }
    if (this.#usesPipelines && !calls.some(({ command }) => outsidePipelines.test(command.name)))
      return this.#answer(calls, library.pipeline(calls), (reply, at) =>
        isList(reply) ? (reply[at] ?? null) : reply,
      );
    return this.#answer([first], library.call(first), (reply) => reply);
  }

  #answer(
    calls: readonly Call[],
    result: Promise<unknown>,
    partOf: (reply: Value, at: number) => Value,
  ): number {
    const answer = (outcome: unknown): void => {
      const reply = valueOf(outcome);
      for (const [at, call] of calls.entries()) this.#transcript.answer(call, partOf(reply, at));
    };
    result.then(answer, answer);
    return calls.length;
  }
}

function valueOf(outcome: unknown): Value {
  if (outcome instanceof Error) return { error: errorText(outcome) };
  return Array.isArray(outcome) ? outcome.map(valueOf) : ((outcome ?? null) as Value);
}
