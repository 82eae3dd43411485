import type { Kind, ServerSettings, Settings } from './settings.ts';

/** A setting's key in the config file. */
export type SettingPath =
  | Exclude<keyof Settings, Kind | 'keyPassphrase' | 'ownPort'>
  | `${Kind}.${keyof ServerSettings}`;

/** The settings from flags, the environment or a file, and a function that returns a setting's name in that source. */
export interface Source {
  readonly settings: Settings;
  readonly nameOf: (path: SettingPath) => string;
}

/** Tracks where each setting came from, so that messages can name the flag, variable or key that the user set. */
export class Origins {
  readonly #sources: readonly Source[];

  /** Later sources take precedence over earlier ones, as in `mergeSettings()`. */
  constructor(sources: readonly Source[]) {
    this.#sources = sources;
  }

  /** The origins for messages that can be about any of several masters. Each source keeps its precedence. */
  static merge(all: readonly Origins[]): Origins {
    const ranked = all.flatMap((origins) => [...origins.#sources.entries()]);
    return new Origins(ranked.toSorted(([a], [b]) => a - b).map(([, source]) => source));
  }

  /**
   * The flag, variable or key that set a setting, if any. If several sources contributed to the value, `matches`
   * selects one of them.
   */
  of(
    path: SettingPath,
    matches: (value: unknown) => boolean = (value) => value !== undefined,
  ): string | undefined {
    return this.#sources.findLast(({ settings }) => matches(valueAt(settings, path)))?.nameOf(path);
  }

  /**
   * Replaces the option names in one of core's messages with flags, variables and keys, and drops "got undefined".
   */
  translate(message: string): string {
    return message
      .replace(/, got undefined(, as from .*)?$/, '')
      .replace('set `node.tls` to false', 'pass --no-node-tls')
      .replace(/`([^`]+)`/g, (quoted, option: string) => {
        const names = pathsOf(option).flatMap((path) => this.of(path) ?? []);
        if (names.length === 0) return suggestFlag(option) ?? quoted;
        return option.endsWith('.tls') ? withKeysFirst(names) : names.join(', ');
      });
  }
}

/** A hint can advise removing the TLS settings. If the file came first, that would read as "remove the file". */
function withKeysFirst(names: readonly string[]): string {
  const parts = names.map((name) => {
    const [, file, key = name] = /^(.+): (`[^`]+`)$/.exec(name) ?? [];
    return { file, key };
  });
  return [...Map.groupBy(parts, ({ file }) => file)]
    .map(
      ([file, group]) => group.map(({ key }) => key).join(', ') + (file === undefined ? '' : ` in ${file}`),
    )
    .join(', ');
}

function valueAt(settings: Settings, path: SettingPath): unknown {
  const [first, second] = path.split('.') as [keyof Settings, (keyof ServerSettings)?];
  return second === undefined ? settings[first] : (settings[first] as ServerSettings | undefined)?.[second];
}

/** The settings that make up one of core's options. */
function pathsOf(option: string): readonly SettingPath[] {
  if (/^(connect|command)TimeoutMs$/.test(option)) return ['timeoutMs'];
  if (option === 'singleNode') return [option];
  const [, name, key] = /^(name|sentinels|sentinel|node)(?:\[\d+\])?(?:\.(\w+))?$/.exec(option) ?? [];
  if (name === 'name') return ['name'];
  if (name === 'sentinels') return ['sentinels', 'url'];
  if (name !== 'sentinel' && name !== 'node') return [];
  if (key === 'username') return [`${name}.username`];
  if (key === 'password') return [`${name}.password`, `${name}.passwordFile`];
  return key === 'tls' ? [`${name}.tls`, `${name}.ca`, `${name}.cert`, `${name}.key`] : [];
}

/** The flag to suggest for a missing option. */
function suggestFlag(option: string): string | undefined {
  const [, kind, key] = /^(sentinel|node)\.(username|password|tls)$/.exec(option) ?? [];
  if (key === 'username') return `--${kind}-username`;
  if (key === 'tls') return `--${kind}-tls`;
  if (kind) return `--${kind}-password-file or SWITCHMASTER_${kind.toUpperCase()}_PASSWORD`;
  if (option === 'mapAddress') return '--map-address';
  return option === 'name' ? '--name, or the name in --url' : undefined;
}
