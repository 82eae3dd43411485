import { createRequire } from 'node:module';
import { isIP, isIPv6 } from 'node:net';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { Rolldown } from 'tsdown';
import type { ClientProcess, Handle } from './client-process.ts';
import type { Random } from '@switchmaster/test-support/random';
import { Socket, type SocketOptions } from './socket.ts';
import type * as Sources from './sources.ts';

/*
 * Loads core's sources as one bundle, in which only the clock, the timers, `Math.random()` and the sockets are replaced.
 * A history must not depend on the ones before it, so all top-level state is reset for each. That is several times faster
 * than loading the bundle again.
 */

/** The functions that a history observes, or that a mutant replaces. */
export type Subject = Readonly<typeof Sources.subject>;

/** What core runs on. */
export interface Host {
  readonly process: ClientProcess;
  readonly random: Random;
  connect(options: SocketOptions & { readonly host: string; readonly port: number }): Socket;
}

type ConnectOptions = Parameters<Host['connect']>[0];

let host: Host | undefined;

const replacements: Readonly<Record<string, object>> = {
  'node:timers': {
    setTimeout: (run: () => void, delayMs: number) => host?.process.startTimer(run, delayMs),
    setInterval: (run: () => void, delayMs: number) => host?.process.startTimer(run, delayMs, true),
    setImmediate: (run: () => void) => host?.process.startImmediate(run),
    clearTimeout: (timer: Handle) => host?.process.timers.delete(timer),
    clearInterval: (timer: Handle) => host?.process.timers.delete(timer),
    clearImmediate: (immediate: Handle) => host?.process.immediates.delete(immediate),
  },
  'node:perf_hooks': {
    performance: {
      timeOrigin: 0,
      now: () => host?.process.readClock() ?? 0,
      get nodeTiming() {
        return host?.process.timing;
      },
    },
  },
  'node:net': { isIP, isIPv6, Socket, connect: (options: ConnectOptions) => host?.connect(options) },
  'node:tls': {
    TLSSocket: Date,
    createSecureContext: () => ({}),
    connect: (options: ConnectOptions) => host?.connect({ ...options, usesTls: true }),
  },
  'node:dns': {},
};

/** These reach neither the network nor the clock. */
const harmless = /^node:(async_hooks|crypto|diagnostics_channel|events|fs|stream|util|util\/types|v8)$/;

function load(name: string): unknown {
  const found: unknown = harmless.test(name) ? createRequire(import.meta.url)(name) : replacements[name];
  if (found === undefined) throw new Error(`The model has no replacement for ${name}.`);
  return found;
}

/** Appends a function that initializes the top-level variables again, empties the collections, and installs a subject. */
function instrument(code: string): string {
  const emptyCollection = /^const ([\w$]+) = (?:\/\*.*?\*\/ )?new (?:Map|Set)\(\);$/gm;
  const each = (line: RegExp, statement: string): string =>
    (code.match(line) ?? []).map((match) => match.replace(line, statement)).join('');
  return `${code.replaceAll('Math.random', '__random').replaceAll(/process\.(?:emitWarning|prependListener|on)\b/g, 'void ')}
    const __filled = new Set([${each(emptyCollection, '$1,')}].filter(({ size }) => size > 0));
    return (__subject) => {
      ${each(/^let ([\w$]+);$/gm, '$1 = undefined;')}
      ${each(/^let (?!node_)([\w$]+ = .*?;)$/gms, '$1')}
      ${each(emptyCollection, '__filled.has($1) || $1.clear();')}
      ${each(/^const subject = (\{[^}]+\})/gm, '($1 = __subject);')}
    };`;
}

const input = fileURLToPath(new URL('sources.ts', import.meta.url));
const { output } = await Rolldown.build({ input, platform: 'node', write: false, output: { format: 'cjs' } });
const globals: Record<symbol, object> = {};

export const core = {} as typeof Sources;

const scope = { exports: core, require: load, globalThis: globals, __random: () => host?.random.fraction() };
const evaluate = compileFunction(`'use strict';${instrument(output[0].code)}`, Object.keys(scope), {
  filename: 'core.cjs',
});
const resetVariables = Reflect.apply(evaluate, undefined, Object.values(scope)) as (subject: Subject) => void;
/** What core shares with other copies of itself, and its first values. */
const shared = Object.getOwnPropertySymbols(globals).map(
  (key) => [globals[key] ?? {}, { ...globals[key] }] as const,
);

export const realSubject: Subject = core.subject;

/** Puts core into the state of a new process. */
export function startCore(newHost: Host, subject: Subject): void {
  host = newHost;
  resetVariables(subject);
  for (const [state, fields] of shared)
    for (const value of Object.values(Object.assign(state, fields)))
      if (value instanceof Map || value instanceof Set) value.clear();
}
