/**
 * telejson writes a value that JSON cannot represent as `_kind_payload`, and does not escape ordinary strings that begin
 * alike. So a string counts as a marker only if it has the payload of its kind.
 */
const payloads: Readonly<Record<string, RegExp>> = {
  date: /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?Z$/,
  bigint: /^-?\d+$/,
  duplicate: /^\[(?:"v".*)?\]$/s,
  function: /\|/,
  regexp: /^[a-z]*\|/,
  undefined: /^$/,
  NaN: /^$/,
  Infinity: /^$/,
  '-Infinity': /^$/,
  symbol: /^/,
  gsymbol: /^/,
};
const kinds = Object.keys(payloads).join('|');
const marker = new RegExp(`^_(${kinds})_(.*)$`, 's');
const markerInJson = new RegExp(`"_(?=(?:${kinds}|constructor-name)_)`, 'g');
const className = '_constructor-name_';

export function mayHaveMarkers(json: string): boolean {
  return json.search(markerInJson) !== -1;
}

/** Returns equivalent JSON for which {@link mayHaveMarkers} is false, so that the store reads its own strings unchanged. */
export function escapeMarkers(json: string): string {
  return json.replaceAll(markerInJson, '"\\u005f');
}

/**
 * Converts a value written by telejson, which `cache-manager-ioredis-yet` uses, to plain JSON: dates become strings and
 * shared references become copies. Plain JSON is returned unchanged.
 */
export function revive(root: unknown): unknown {
  return visit(root, { v: root });
}

function visit(value: unknown, root: object): unknown {
  if (typeof value === 'string') return visitString(value, root);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => visit(item, root));
  const entries = Object.entries(value).filter(([key]) => key !== className);
  return Object.fromEntries(entries.map(([key, item]) => [key, visit(item, root)]));
}

function visitString(text: string, root: object): unknown {
  const [, kind, rest = ''] = marker.exec(text) ?? [];
  if (kind === undefined || !payloads[kind]?.test(rest)) return text;
  switch (kind) {
    case 'date':
    case 'bigint':
      return rest;
    case 'duplicate':
      return visit(valueAt(root, JSON.parse(rest) as string[]), root);
    case 'undefined':
    case 'function':
      return undefined;
    default:
      return null;
  }
}

function valueAt(root: object, path: readonly string[]): unknown {
  return path.reduce<unknown>((value, key) => (value as Record<string, unknown> | undefined)?.[key], root);
}
