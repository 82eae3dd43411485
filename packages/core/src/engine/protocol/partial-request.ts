import {
  invalidRequest,
  parseRequest,
  requestOfParts,
  scanArgs,
  type Request,
  type Scan,
} from './request.ts';

/** A smaller command is copied into one buffer. */
const largeCommandBytes = 64 * 1024;
const shortestArg = '$0\r\n\r\n'.length;

/** Collects a command that spans several chunks. Each byte is scanned once. */
export class PartialRequest {
  readonly parts: Buffer[] = [];
  #size = 0;
  /** The bytes of the current value that have not arrived yet. */
  #missing = 0;
  #argsLeft = 0;
  #isMalformed = false;

  /** The size that the command has at least, according to its header lines. */
  get declaredSize(): number {
    return this.#size + this.#missing + this.#argsLeft * shortestArg;
  }

  /** Continues with the bytes at offset `from`, and returns the offset of the first byte that it did not take. */
  read(source: Buffer, from: number): number {
    return this.add(source, from, scanArgs(source, from + this.#missing, this.#argsLeft));
  }

  /** Like {@link read}, for bytes that have been scanned already. */
  add(source: Buffer, from: number, { at, argsLeft, isMalformed }: Scan): number {
    const end = isMalformed ? source.length : Math.min(at, source.length);
    if (end > from) this.parts.push(source.subarray(from, end));
    this.#size += end - from;
    this.#missing = Math.max(0, at - end);
    this.#argsLeft = argsLeft;
    this.#isMalformed = isMalformed;
    return end;
  }

  /** The request, once it is complete or known to be malformed. */
  toRequest(): Request | undefined {
    if (this.#isMalformed) return this.toInvalid();
    if (this.#missing > 0 || this.#argsLeft > 0) return undefined;
    if (this.#size >= largeCommandBytes) return requestOfParts(this.parts, this.#size);
    return parseRequest(Buffer.concat(this.parts), 0) as Request;
  }

  toInvalid(): Request {
    return invalidRequest(Buffer.concat(this.parts), 0);
  }
}
