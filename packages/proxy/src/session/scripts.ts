import { createHash } from 'node:crypto';

/** A server also keeps only so many scripts of `EVAL`. */
const most = 500;
const mostBytes = 4 * 1024 * 1024;

/**
 * The texts of the scripts that clients of this proxy have used last. A new master has none of the old one's scripts. So
 * the first clients that move to it load them.
 */
export class Scripts {
  /** By digest, oldest first. */
  readonly #texts = new Map<string, string>();
  #bytes = 0;
  /** The server that has all these scripts. */
  #home: string | undefined;

  /** Keeps a script that the server has accepted. Returns its digest. */
  keep(text: string): string {
    const digest = createHash('sha1').update(text, 'latin1').digest('hex');
    this.#drop(digest);
    this.#texts.set(digest, text);
    this.#bytes += text.length;
    for (const oldest of this.#texts.keys()) {
      if (this.#texts.size <= most && this.#bytes <= mostBytes) break;
      this.#drop(oldest);
    }
    return digest;
  }

  has(digest: string): boolean {
    return this.#texts.has(digest);
  }

  /** The scripts that `server` may lack. */
  missingAt(server: string): string[] {
    return server === this.#home ? [] : [...this.#texts.values()];
  }

  areAt(server: string): void {
    this.#home = server;
  }

  #drop(digest: string): void {
    this.#bytes -= this.#texts.get(digest)?.length ?? 0;
    this.#texts.delete(digest);
  }
}
