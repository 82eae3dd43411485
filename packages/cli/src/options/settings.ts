import type { SentinelSetOptions } from '@switchmaster/core';
import { parseSetting } from '@switchmaster/core/internal';
import type { DeploymentEnvironment, ServerEnvironment, ServerKind } from '@switchmaster/core/internal/cli';

export type ServerSettings = ServerEnvironment;
export type Kind = ServerKind;
export const kinds: readonly Kind[] = ['sentinel', 'node'];

/** The settings of one source: the flags, the environment or the config file. */
export interface Settings extends Partial<Omit<DeploymentEnvironment, 'sentinels' | 'database'>> {
  readonly sentinels?: SentinelSetOptions['sentinels'];
  /** The fallback password for all servers, from `-a` or `REDISCLI_AUTH`. */
  readonly auth?: string;
  /** Decrypts the TLS key. Only a `sentinel.conf` sets it. */
  readonly keyPassphrase?: string;
  /** The port of the sentinel that a `sentinel.conf` belongs to, if `sentinels` lacks that sentinel. */
  readonly ownPort?: string;
}

export function usesTls(server: ServerSettings = {}): boolean {
  return server.tls ?? parseSetting.tlsTexts.some((key) => server[key] !== undefined);
}

/** Merges the settings of several sources. Later sources take precedence over earlier ones. */
export function mergeSettings(sources: readonly Settings[]): Settings {
  return sources.reduce((base, overrides) => ({
    ...override(base, overrides, ['url', 'sentinels']),
    sentinel: override(base.sentinel ?? {}, overrides.sentinel ?? {}, ['password', 'passwordFile']),
    node: override(base.node ?? {}, overrides.node ?? {}, ['password', 'passwordFile']),
    mapAddress: { ...base.mapAddress, ...overrides.mapAddress },
  }));
}

/**
 * Merges two sources. `alternatives` are mutually exclusive keys: if `overrides` sets one of them, all of them are
 * dropped from `base`.
 */
function override<T extends object>(base: T, overrides: T, alternatives: readonly (keyof T)[]): T {
  const isOverridden = alternatives.some((key) => overrides[key] !== undefined);
  const kept = Object.entries(base).filter(
    ([key]) => !isOverridden || !alternatives.includes(key as keyof T),
  );
  return { ...(Object.fromEntries(kept) as T), ...overrides };
}
