import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// Below the ephemeral port ranges of Linux (32768–60999) and macOS (49152–65535), so that the port of a killed server
// is still free when it restarts.
const firstPort = 20_000;
const lastPort = 31_999;
const tries = 200;

/** The sentinels of the examples. A cluster never picks these ports, because applications may be dialing them. */
export const documentedPorts: readonly number[] = [26_379, 26_380, 26_381];

/**
 * Reserves ports and loopback addresses across all processes of this machine. A reservation outlives its server:
 * otherwise another cluster could take the port of a killed node, and the sentinels that still monitor that port would
 * reconfigure the wrong server.
 */
export class Reservations {
  readonly #folder: string = join(tmpdir(), `switchmaster-reserved-${process.getuid?.() ?? -1}`);
  readonly #reserved = new Set<string>();

  /** Reserves a port that is free on all of `hosts`. */
  async port(...hosts: readonly string[]): Promise<number> {
    for (let i = 0; i < tries; i++) {
      const port = randomInt(firstPort, lastPort + 1);
      const name = `port-${port}`;
      if (documentedPorts.includes(port) || !this.#reserve(name)) continue;
      const free = await Promise.all(hosts.map((host) => isFree(host, port)));
      if (free.every(Boolean)) return port;
      this.#unreserve(name);
    }
    throw new Error(`No free port was found between ${firstPort} and ${lastPort} in ${tries} tries.`);
  }

  /** Reserves 254 loopback addresses and returns their common prefix, such as `127.31.7.` */
  network(): string {
    for (let i = 0; i < tries; i++) {
      const name = `127.${randomInt(1, 255)}.${randomInt(0, 255)}.`;
      if (this.#reserve(name)) return name;
    }
    throw new Error(`No free loopback network was found in ${tries} tries.`);
  }

  /** Releases everything. */
  release(): void {
    for (const name of this.#reserved) this.#unreserve(name);
    try {
      for (const name of readdirSync(this.#folder))
        if (isStale(join(this.#folder, name))) this.#unreserve(name);
      rmdirSync(this.#folder);
    } catch {
      // Another cluster has reserved a port or an address in this network.
    }
  }

  #reserve(name: string): boolean {
    const path = join(this.#folder, name);
    if (!existsSync(path) || isStale(path)) {
      rmSync(path, { force: true });
      try {
        mkdirSync(this.#folder, { recursive: true });
        writeFileSync(path, String(process.pid), { flag: 'wx' });
        this.#reserved.add(name);
        return true;
      } catch (error) {
        // Another process has just made the same reservation, or has removed the empty folder.
        if (!/^(EEXIST|ENOENT)$/.test((error as NodeJS.ErrnoException).code ?? '')) throw error;
      }
    }
    return false;
  }

  #unreserve(name: string): void {
    rmSync(join(this.#folder, name), { force: true });
    this.#reserved.delete(name);
  }
}

function isStale(path: string): boolean {
  try {
    process.kill(Number(readFileSync(path, 'utf8')), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

export function isFree(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
  });
}
