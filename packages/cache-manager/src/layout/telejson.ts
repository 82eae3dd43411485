/** telejson's prefixes for values that JSON cannot represent. */
const marker =
  /^_(date|duplicate|undefined|function|symbol|gsymbol|NaN|Infinity|-Infinity|bigint|regexp)_(.*)$/s;
const className = '_constructor-name_';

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
  switch (kind) {
    case undefined:
      return text;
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
