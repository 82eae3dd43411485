import type {
  DeploymentEnvironment,
  SentinelSetOptions,
  ServerEnvironment,
  ServerKind,
} from '@switchmaster/core';

export type ServerSettings = ServerEnvironment;
export type Kind = ServerKind;
export const kinds: readonly Kind[] = ['sentinel', 'node'];

/** The settings of one source: the flags, the environment or the config file. */
export interface Settings extends Partial<Omit<DeploymentEnvironment, 'sentinels' | 'database'>> {
  readonly sentinels?: SentinelSetOptions['sentinels'];
  /** The password for servers that have no other one here, as in redis-cli. */
  readonly auth?: string;
}

/** Later sources win. */
export function mergeSettings(sources: readonly Settings[]): Settings {
  return sources.reduce((below, above) => ({
    ...lay(below, above, ['url', 'sentinels']),
    sentinel: lay(below.sentinel ?? {}, above.sentinel ?? {}, ['password', 'passwordFile']),
    node: lay(below.node ?? {}, above.node ?? {}, ['password', 'passwordFile']),
    mapAddress: { ...below.mapAddress, ...above.mapAddress },
  }));
}

/** Merges two sources. If `above` has one of the `alternatives`, all of them are dropped from `below`. */
function lay<T extends object>(below: T, above: T, alternatives: readonly (keyof T)[]): T {
  const said = alternatives.some((key) => above[key] !== undefined);
  const left = Object.entries(below).filter(([key]) => !said || !alternatives.includes(key as keyof T));
  return { ...(Object.fromEntries(left) as T), ...above };
}
