import { inspect } from 'node:util';
import { parseJSON5 } from 'confbox/json5';
import { parseYAML } from 'confbox/yaml';
import { lilconfig } from 'lilconfig';
import { asUsage, UsageError } from '../terminal/errors.ts';
import { linesOf } from './conf-lines.ts';
import { expectDecoded, readText } from './text-file.ts';
import { checkSettings } from './file-settings.ts';
import type { Source } from './origin.ts';
import type { Settings } from './settings.ts';
import { directiveOf, isSentinelConf, settingsFromSentinelConf } from './sentinel-conf.ts';

export const fileName = 'switchmaster.json';
const extensions = ['.json', '.JSON', '.jsonc', '.json5', '.yaml', '.yml'];

/**
 * Reads the config file at `path`, which may be a `sentinel.conf`. Without a path, reads the nearest
 * `switchmaster.json` or `switchmaster.yaml` in or above the working directory, if there is one. Returns a source per master.
 *
 * @param overrides The settings from flags and the environment.
 */
export async function settingsFromFile(path: string | undefined, overrides: Settings): Promise<Source[]> {
  const file = path ?? (await findFile());
  if (file === undefined) return [{ settings: {}, nameOf: (key) => `${fileName}: \`${key}\`` }];
  const text = await readText(file, 'the config file');
  const lines = /^\s*[{[/]/.test(text) ? [] : await linesOf(text, file);
  const isConf = isSentinelConf(lines);
  const masters = isConf
    ? settingsFromSentinelConf(lines, file, overrides)
    : [asUsage(() => checkSettings(parse(text, file), file))];
  // Unlike JSON.stringify(), this accepts a circular YAML alias.
  expectDecoded(inspect(masters, { depth: null }), file);
  const nameOf: Source['nameOf'] = (key) => `${file}: \`${isConf ? directiveOf(key) : key}\``;
  return masters.map((settings) => ({ settings, nameOf }));
}

async function findFile(): Promise<string | undefined> {
  const found = await lilconfig('switchmaster', {
    searchPlaces: extensions.map((extension) => `switchmaster${extension}`),
    // Only the path is needed: lilconfig cannot read UTF-16.
    loaders: Object.fromEntries(extensions.map((extension) => [extension, () => ({})])),
  }).search();
  return found?.filepath;
}

/** Parses YAML, or JSON that may have comments and trailing commas. */
function parse(text: string, file: string): unknown {
  const isJson = /^\s*(?:\{|\/[/*])/.test(text);
  let position = '';
  let value: unknown;
  try {
    value = isJson ? parseJSON5(text) : parseYAML(text);
  } catch (error) {
    // The parser's message may quote the file, which can contain a password.
    const { lineNumber, mark } = error as { lineNumber?: number; mark?: { line: number } };
    const line = lineNumber ?? (mark && mark.line + 1);
    position = line === undefined ? '' : ` (line ${line})`;
  }
  if (typeof value === 'object' && value !== null) return value;
  if (!isJson) expectPlainSpaces(text, file);
  const expected = `${isJson ? 'JSON' : 'JSON or YAML'}, or a sentinel.conf with "sentinel monitor"`;
  throw new UsageError(
    `${file}: expected ${expected}${text.trim() === '' ? ', got an empty file' : position}`,
  );
}

/** These mistakes are invisible in an editor, and the parser may report another line. */
function expectPlainSpaces(yaml: string, file: string): void {
  const lines = yaml.split(/\r\n?|\n/);
  const noBreak = lines.findIndex((line) => /^[^#]*\u00A0/.test(line));
  if (noBreak !== -1)
    throw new UsageError(`${file}: line ${noBreak + 1} has a no-break space. Replace it with a plain space`);
  const tab = lines.findIndex((line) => /^ *\t\s*[^\s#]/.test(line));
  if (tab !== -1)
    throw new UsageError(`${file}: line ${tab + 1} is indented with a tab. YAML allows only spaces`);
}
