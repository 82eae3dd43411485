/** `has` for one, `have` for several. */
export function plural(subjects: readonly unknown[], one: string, several: string): string {
  return subjects.length === 1 ? one : several;
}

/** `1 sentinel`, `3 sentinels`. */
export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

/** `a`, `a and b`, `a, b and c`. */
export function list(items: readonly string[]): string {
  return new Intl.ListFormat('en-GB').format(items);
}

/** A failure's message without the server's address, for a sentence that already contains it. */
export function failureReason(failure: { readonly message: string } | undefined): string {
  return withoutPeriod(failure?.message ?? '')
    .replace(/^(sentinel|node) \S+ cannot be reached: /i, '')
    .replace(/ \S+:\d+$/, '');
}

/** Removes the final period of a message, so that it can be part of another sentence. */
export function withoutPeriod(message: string): string {
  return message.replace(/\.$/, '');
}

/** Turns a phrase into a sentence. */
export function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;
}

/** `200 ms`, `30 s`, `6 min`. */
export function duration(ms: number): string {
  if (ms < 1000) return `${ms} ms`;
  if (ms < 120_000) return `${round(ms / 1000)} s`;
  return `${round(ms / 60_000)} min`;
}

/** `12 MB`. */
export function bytes(number: number): string {
  if (number < 1024) return `${number} bytes`;
  const kibibytes = number / 1024;
  return kibibytes < 1024 ? `${round(kibibytes)} KB` : `${round(kibibytes / 1024)} MB`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
