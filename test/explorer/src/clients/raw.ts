import type { Duplex } from 'node:stream';
import { encode, isList, reader, type Value } from '../resp.ts';
import type { Call, Transcript } from '../transcript.ts';
import type { Client } from './client.ts';
import { errorText } from './errors.ts';

/** How many bytes of a group the second write has, with the option `halfWrites`. */
const tailBytes = 5;

/** Writes RESP to a stream, and matches the replies to the commands by their order. */
export class RawClient implements Client {
  readonly isReady = true;
  readonly #stream: Duplex & { readonly unsent?: number };
  readonly #transcript: Transcript;
  readonly #halvesWrites: boolean;
  readonly #channels = new Set<Value | undefined>();
  #answered = 0;
  readonly #confirmed: string[] = [];

  constructor(stream: Duplex, transcript: Transcript, halvesWrites: boolean = false) {
    this.#stream = stream;
    this.#transcript = transcript;
    this.#halvesWrites = halvesWrites;
    stream.on(
      'data',
      reader((value, text) => this.#receive(value, text)),
    );
    stream.on('error', (error) => transcript.error(errorText(error)));
    stream.on('close', () => transcript.close(this.#stream.unsent ?? 0));
  }

  writesFor(calls: readonly Call[]): (() => void)[] {
    const commands = calls.filter(({ command }) => command.name !== 'end()');
    const text = commands.map(({ args }) => encode(args)).join('');
    if (!this.#halvesWrites || text === '') return [() => this.#write(calls, text)];
    return [
      () => this.#write(calls.slice(0, commands.length - 1), text.slice(0, -tailBytes)),
      () => this.#write(calls.slice(commands.length - 1), text.slice(-tailBytes)),
    ];
  }

  close(): void {
    this.#transcript.end();
    this.#stream.end();
  }

  destroy(): void {
    this.#stream.destroy();
  }

  #write(calls: readonly Call[], text: string): void {
    for (const call of calls) this.#transcript.send(call);
    this.#stream.write(Buffer.from(text, 'latin1'));
    if (calls.at(-1)?.command.name === 'end()') this.close();
  }

  #receive(value: Value, text: string): void {
    const list = isList(value) ? (value as readonly string[]) : [];
    const [kind = ''] = list;
    if (kind === 'invalidate') return;
    if (kind === 'message' || kind === 'pmessage')
      return this.#transcript.message(kind, list.at(-2) ?? '', list.at(-1) ?? '');
    const call = this.#transcript.calls[this.#answered];
    if (!call) {
      this.#transcript.complaints.push(`a reply without a command: ${JSON.stringify(value)}`);
      return;
    }
    if (value === 'RESET') this.#channels.clear();
    const reply =
      kind === call.command.name.toLowerCase() && kind.endsWith('subscribe')
        ? this.#confirm(call, list, text)
        : value;
    if (reply === undefined) return;
    this.#answered++;
    this.#transcript.answer(call, reply);
  }

  /** Joins the confirmations of a (un)subscription into one reply. Returns `undefined` until the last. */
  #confirm({ args }: Call, [kind, channel, count = 0]: readonly Value[], text: string): Value | undefined {
    if (kind === 'subscribe') this.#channels.add(channel);
    if (kind === 'unsubscribe') this.#channels.delete(channel);
    this.#confirmed.push(channel as string);
    const isComplete =
      args.length > 1 ? this.#confirmed.length === args.length - 1 : this.#channels.size === 0;
    return isComplete ? [text.charAt(0), this.#confirmed.splice(0).sort(), count] : undefined;
  }
}
