import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { parseSetting } from '@switchmaster/core/internal';
import { parseJSON5 } from 'confbox/json5';
import { parseYAML } from 'confbox/yaml';
import { lilconfig } from 'lilconfig';
import { asUsage, UsageError } from '../errors.ts';
import { expectDecoded } from '../text-file.ts';
import { checkSettings } from './file-settings.ts';
import type { Source } from './origin.ts';
import type { Settings } from './settings.ts';
import { directiveOf, isSentinelConf, settingsFromSentinelConf, splitArgs } from './sentinel-conf.ts';

export const fileName = 'switchmaster.json';
const extensions = ['.json', '.JSON', '.jsonc', '.json5', '.yaml', '.yml'];

/**
 * Reads the config file that is named, which may be a `sentinel.conf`, or the nearest `switchmaster.json` (or
 * `.yaml`) from the working folder upwards, if there is any.
 *
 * @param overrides What flags and the environment say.
 */
export async function settingsFromFile(path: string | undefined, overrides: Settings): Promise<Source> {
  const file =
    path === undefined ? await findFile() : asUsage(() => parseSetting.path(path, 'the config file'));
  if (file === undefined) return { settings: {}, nameOf: (key) => `${fileName}: \`${key}\`` };
  const text = await withIncludes(await readConfig(file), file);
  const isConf = isSentinelConf(text);
  const settings = isConf
    ? settingsFromSentinelConf(text, file, overrides)
    : asUsage(() => checkSettings(parse(text, file), file));
  expectDecoded(JSON.stringify(settings), file);
  return { settings, nameOf: (key) => `${file}: \`${isConf ? directiveOf(key) : key}\`` };
}

async function findFile(): Promise<string | undefined> {
  const found = await lilconfig('switchmaster', {
    searchPlaces: extensions.map((extension) => `switchmaster${extension}`),
    // Only the path is needed: lilconfig cannot read UTF-16.
    loaders: Object.fromEntries(extensions.map((extension) => [extension, () => ({})])),
  }).search();
  return found?.filepath;
}

async function readConfig(file: string): Promise<string> {
  try {
    return parseSetting.decode(await readFile(file));
  } catch (cause) {
    throw new UsageError(`${file}: ${(cause as Error).message}`, { cause });
  }
}

const maxIncludes = 16;

/** A `sentinel.conf` may have its directives in other files. */
async function withIncludes(text: string, file: string, depth = 0): Promise<string> {
  if (depth > maxIncludes || /^\s*[{[/]/.test(text)) return text;
  const lines = text.split(/\r\n?|\n/).map(async (line) => {
    const [directive, path] = splitArgs(line);
    if (directive !== 'include' || path === undefined) return line;
    const included = resolve(dirname(file), path);
    return await withIncludes(await readConfig(included), included, depth + 1);
  });
  return (await Promise.all(lines)).join('\n');
}

/** JSON as people write it, with comments and commas too many, or YAML. */
function parse(text: string, file: string): unknown {
  const isJson = /^\s*(?:\{|\/[/*])/.test(text);
  let where = '';
  try {
    const value: unknown = isJson ? parseJSON5(text) : parseYAML(text);
    if (typeof value === 'object' && value !== null) return value;
  } catch (error) {
    // The parser's message may quote the text, and that may be a password.
    const { lineNumber, mark } = error as { lineNumber?: number; mark?: { line: number } };
    const line = lineNumber ?? (mark && mark.line + 1);
    where = line === undefined ? '' : ` (line ${line})`;
  }
  const expected = `${isJson ? 'JSON' : 'JSON or YAML'}, or a sentinel.conf with "sentinel monitor"`;
  throw new UsageError(`${file}: expected ${expected}${text.trim() === '' ? ', got an empty file' : where}`);
}
