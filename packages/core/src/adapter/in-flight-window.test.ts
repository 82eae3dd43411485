import { describe, expect, it } from 'vitest';
import { InFlightWindow } from './in-flight-window.ts';

/** A window at a clock of its own. */
class Played {
  readonly window = new InFlightWindow();
  at = 0;
  #answered = 0;

  send(commands: number, isWaiting?: boolean): void {
    this.window.sent(commands, this.at, isWaiting);
  }

  answer(commands: number, afterMs: number, unreadMs: number = 0): void {
    this.at += afterMs;
    this.#answered += commands;
    this.window.received(this.#answered, this.at, () => unreadMs);
  }

  rounds(count: number, commands: number, eachMs: number, unreadMs?: number): void {
    for (let round = 0; round < count; round++) {
      this.send(commands);
      this.answer(commands, eachMs, unreadMs);
    }
  }
}

describe('as many commands are unanswered as', () => {
  it('a master that is well answers in time, before anything is known of it', () => {
    const played = new Played();
    played.send(400);
    expect(played.window.room).toBe(600);
    played.answer(400, 1);
    expect(played.window.room).toBe(1300);
  });

  it('a slow one answers in time, and more again when it is quick', () => {
    const played = new Played();
    played.send(1);
    played.answer(1, 1);
    played.rounds(10, 100, 100);
    expect(played.window.room).toBe(40);
    played.rounds(1, 6, 0.1);
    expect(played.window.room).toBeGreaterThan(300);
  });

  it('a master answers in time whose commands take long each', () => {
    const played = new Played();
    played.rounds(1, 1, 1);
    played.rounds(1, 50, 1000);
    expect(played.window.room).toBe(2);
  });

  it('before, where the process itself was late to read the answers', () => {
    const played = new Played();
    played.send(1);
    played.answer(1, 1);
    played.rounds(20, 100, 100, 99);
    expect(played.window.room).toBe(1000);
  });

  it('before, where the way is long and some answers are late', () => {
    const played = new Played();
    for (let round = 0; round < 100; round++) played.rounds(1, 50, 20 + (round % 4) * 10);
    expect(played.window.room).toBeGreaterThanOrEqual(1000);
  });

  it('before, where an answer waits by intent, and where it holds up others', () => {
    const played = new Played();
    played.send(1);
    played.answer(1, 1);
    played.send(2, true);
    played.send(2);
    played.answer(2, 5000);
    expect(played.window.room).toBe(998);
    played.send(1, true);
    played.answer(2, 0.1);
    played.send(1);
    played.answer(2, 5000);
    expect(played.window.room).toBe(1000);
  });

  it('there are, once some have no answer, until all are answered', () => {
    const played = new Played();
    played.send(1000);
    expect(played.window.room).toBe(0);
    played.window.suspendLimit();
    expect(played.window.room).toBe(Infinity);
    played.answer(1000, 1);
    expect(played.window.room).toBe(1300);
  });

  it('before, after messages that nobody asked for', () => {
    const played = new Played();
    played.answer(5000, 1);
    expect(played.window.room).toBe(1000);
  });
});
