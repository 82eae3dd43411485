import { describe, expect, it } from 'vitest';
import { InFlightWindow } from './in-flight-window.ts';

/** A window with a simulated clock. */
class Simulation {
  readonly window = new InFlightWindow();
  at = 0;
  #replies = 0;

  send(commands: number, isBlocking?: boolean): void {
    this.window.sent(commands, this.at, isBlocking);
  }

  reply(commands: number, afterMs: number, unreadMs: number = 0): void {
    this.at += afterMs;
    this.#replies += commands;
    this.window.received(this.#replies, this.at, () => unreadMs);
  }

  roundTrips(count: number, commands: number, eachMs: number, unreadMs?: number): void {
    for (let round = 0; round < count; round++) {
      this.send(commands);
      this.reply(commands, eachMs, unreadMs);
    }
  }
}

describe('the limit on commands in flight', () => {
  it('starts at what a healthy master can finish in time', () => {
    const simulation = new Simulation();
    simulation.send(400);
    expect(simulation.window.capacity).toBe(600);
    simulation.reply(400, 1);
    expect(simulation.window.capacity).toBe(1300);
  });

  it('falls for a slow master, and rises when it recovers', () => {
    const simulation = new Simulation();
    simulation.send(1);
    simulation.reply(1, 1);
    simulation.roundTrips(10, 100, 100);
    expect(simulation.window.capacity).toBe(40);
    simulation.roundTrips(1, 6, 0.1);
    expect(simulation.window.capacity).toBeGreaterThan(300);
  });

  it('falls to two if each command is slow', () => {
    const simulation = new Simulation();
    simulation.roundTrips(1, 1, 1);
    simulation.roundTrips(1, 50, 1000);
    expect(simulation.window.capacity).toBe(2);
  });

  it('does not fall if the process itself read the replies late', () => {
    const simulation = new Simulation();
    simulation.send(1);
    simulation.reply(1, 1);
    simulation.roundTrips(20, 100, 100, 99);
    expect(simulation.window.capacity).toBe(1000);
  });

  it('does not fall for network latency and jitter', () => {
    const simulation = new Simulation();
    for (let round = 0; round < 100; round++) simulation.roundTrips(1, 50, 20 + (round % 4) * 10);
    expect(simulation.window.capacity).toBeGreaterThanOrEqual(1000);
  });

  it('does not fall for a blocking command or the commands behind it', () => {
    const simulation = new Simulation();
    simulation.send(1);
    simulation.reply(1, 1);
    simulation.send(2, true);
    simulation.send(2);
    simulation.reply(2, 5000);
    expect(simulation.window.capacity).toBe(998);
    simulation.send(1, true);
    simulation.reply(2, 0.1);
    simulation.send(1);
    simulation.reply(2, 5000);
    expect(simulation.window.capacity).toBe(1000);
  });

  it('is not affected by Pub/Sub messages', () => {
    const simulation = new Simulation();
    simulation.reply(5000, 1);
    expect(simulation.window.capacity).toBe(1000);
  });
});
