import { clock } from '../clock.ts';
import type { Call } from '../journal/call.ts';
import { entryOfRecord, isTagCounter, isTagState, versionOf } from '../layout/cacheable-tags.ts';
import { Failure } from '../redis/failure.ts';
import type { Command, RequestOptions } from '../redis/request.ts';
import { maxKeysPerCommand } from '../redis/scan.ts';
import { TagCounters } from '../redis/tag-counters.ts';
import { inBatches, type EntriesOptions } from './common.ts';

/** A serialized value and its TTL in milliseconds, if any. */
export interface Write {
  readonly name: string;
  readonly value: string;
  readonly ttlMs: string | undefined;
}

interface PendingWrite {
  readonly write: Write;
  readonly command: Command;
  /** Whether it follows a miss: see `Fills`. */
  readonly isFill: boolean;
}

/**
 * Writes entries to the in-memory cache and Redis, and records the results in the journal. `write()` avoids `async` to
 * save memory, because cache-manager calls it once per key in bulk operations.
 */
export class EntryWriter {
  readonly #options: EntriesOptions;
  readonly #tagCounters: TagCounters;

  constructor(options: EntriesOptions) {
    this.#options = options;
    this.#tagCounters = new TagCounters((command) => options.sender.request(command, options.writeTimeoutMs));
  }

  /** Resolves with `false` if it has failed. `prefix` is that of the namespace. */
  write(write: Write, prefix: string): Promise<boolean> {
    const { journal, fills, link, sender, errors, writeTimeoutMs } = this.#options;
    if (isTagCounter(write.name)) return sender.track(() => this.#raiseCounter(write));
    if (isTagState(write.name) && fills.recordChanges(write.name)) link.recovery.replaySoon();
    const call = { prefix, sequence: journal.stale.nextSequence() };
    const pending = this.#begin(write);
    const finish = (reply: unknown): boolean => {
      const hasSucceeded = this.#end(pending, call, reply);
      errors.throwIfEnabled(reply);
      return hasSucceeded;
    };
    const options = pending.isFill ? { afterWait: () => this.#afterWait(pending) } : undefined;
    return sender.requestFor(pending.command, writeTimeoutMs, finish, options);
  }

  async writeMany(writes: readonly Write[], prefix: string): Promise<boolean[]> {
    if (writes.some(({ name }) => isTagState(name)))
      return await Promise.all(writes.map((write) => this.write(write, prefix)));
    const { journal, sender } = this.#options;
    const call = { prefix, sequence: journal.stale.nextSequence() };
    return await sender.track(() =>
      inBatches(writes, maxKeysPerCommand, (batch) => this.#writeBatch(batch, call)),
    );
  }

  async #writeBatch(writes: readonly Write[], call: Call): Promise<boolean[]> {
    const { sender, errors, writeTimeoutMs } = this.#options;
    const batch = writes.map((write) => this.#begin(write));
    const commands = batch.map(({ command }) => command);
    const options: RequestOptions = { afterWait: () => batch.map((pending) => this.#afterWait(pending)) };
    const replies = await sender.requestAll(commands, writeTimeoutMs, options);
    const results = batch.map((pending, at) => this.#end(pending, call, replies[at]));
    for (const reply of replies) errors.throwIfEnabled(reply);
    return results;
  }

  #begin(write: Write): PendingWrite {
    const { journal, memory, fills, errors } = this.#options;
    const { name, value, ttlMs } = write;
    const command = this.#toSet(write);
    const isFill = fills.takeFill(name) && !errors.throwsOnErrors && !isTagState(name);
    memory?.written(name, value, performance.now(), Number(ttlMs ?? Infinity));
    journal.stale.beginWrite(name);
    return { write, command, isFill };
  }

  #afterWait({ write, command, isFill }: PendingWrite): Command {
    const { link, fills } = this.#options;
    return isFill && link.followsHold && fills.maySkip(write.name) ? [...command, 'NX'] : command;
  }

  /** Returns whether the write has succeeded. */
  #end({ write, command, isFill }: PendingWrite, call: Call, reply: unknown): boolean {
    const { journal, link, memory, fills } = this.#options;
    const { stale, recent } = journal;
    const { name } = write;
    stale.endWrite(name);
    if (reply instanceof Failure) this.#failed(write, call);
    else recent.written(name, call, command[2] ?? '', stale.remove(name, call.sequence), clock.now());
    // The fill has found a value: its own from an earlier attempt, or one that counts as having replaced it.
    if (isFill && reply === null) {
      memory?.deleted(name);
      fills.skipped(name, call);
    }
    if (stale.isDeletable(name) || reply instanceof Failure) link.recovery.replaySoon();
    return !(reply instanceof Failure);
  }

  #failed({ name, value }: Write, call: Call): void {
    const { journal, link, errors, memory } = this.#options;
    journal.unstored.add(name);
    // With `throwOnErrors`, the caller learns of the failure, and would take a deleted entry for one that never existed.
    // Without the record of its tags, an entry would ignore them.
    if (!errors.throwsOnErrors) journal.stale.addFailed(entryOfRecord(name) ?? name, call);
    // Memory serves a value that Redis lacks only during an outage.
    if (link.isAvailable || errors.throwsOnErrors) memory?.deleted(name);
    else memory?.keepOnly(name, value);
  }

  async #raiseCounter(write: Write): Promise<boolean> {
    const { journal, link, errors, memory } = this.#options;
    const { stale, recent } = journal;
    const { name, value } = write;
    const sequence = stale.nextSequence();
    memory?.deleted(name);
    const reply = await this.#tagCounters.raise(this.#toSet(write));
    // A read may have returned the previous version meanwhile.
    memory?.deleted(name);
    // A counter in a custom format cannot be raised, and writing it again could lower it.
    const canRepeat = versionOf(value) !== undefined;
    if (!(reply instanceof Failure)) {
      stale.counters.remove(name, sequence);
      if (canRepeat) recent.raised(name, clock.now());
      return true;
    }
    if (canRepeat && stale.counters.hasCapacityFor(name)) stale.counters.add(name, stale.nextSequence());
    else errors.reportAbandonedTag();
    link.recovery.replaySoon();
    errors.throwIfEnabled(reply);
    return false;
  }

  #toSet({ name, value, ttlMs }: Write): Command {
    const stored = this.#options.layout.values?.pack(value) ?? value;
    return ttlMs === undefined ? ['SET', name, stored] : ['SET', name, stored, 'PX', ttlMs];
  }
}
