import { createHash } from 'node:crypto';

export interface Script {
  readonly text: string;
  readonly digest: string;
  /** The server on which the script was last loaded or run. */
  server: string;
}

const maxScripts = 2000;
const maxBytes = 16 * 1024 * 1024;

/** The Lua scripts that clients have used most recently. Since Redis 7, replicas do not receive scripts. */
export class Scripts {
  /** Least recently used first. */
  readonly #byDigest = new Map<string, Script>();
  /** Avoids computing the SHA-1 digest for every `EVAL`. */
  readonly #byText = new Map<string, Script>();
  #bytes = 0;

  get(digest: string): Script | undefined {
    return this.#byDigest.get(digest.toLowerCase());
  }

  /** Records that `server` has accepted a script. */
  add(text: string, server: string): void {
    const script = this.#byText.get(text) ?? this.#create(text, server);
    script.server = server;
    this.touch(script);
    for (const oldest of this.#byDigest.values()) {
      if (this.#byDigest.size <= maxScripts && this.#bytes <= maxBytes) break;
      this.#byDigest.delete(oldest.digest);
      this.#byText.delete(oldest.text);
      this.#bytes -= oldest.text.length;
    }
  }

  /** Marks a script as used, so that it is evicted last. */
  touch(script: Script): void {
    this.#byDigest.delete(script.digest);
    this.#byDigest.set(script.digest, script);
  }

  #create(text: string, server: string): Script {
    const script = { text, server, digest: digestOf(text) };
    this.#byText.set(text, script);
    this.#bytes += text.length;
    return script;
  }
}

export function digestOf(text: string): string {
  return createHash('sha1').update(text, 'latin1').digest('hex');
}

/** Shared by all clients in the process, because one client may call a script that another client loaded. */
export const processScripts: Scripts = new Scripts();
