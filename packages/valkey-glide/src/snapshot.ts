import { Batch } from '@valkey/valkey-glide';

/** Copies the arguments of a call that has to wait. GLIDE reads them at once, so applications may reuse them. */
export function snapshot<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Buffer.isBuffer(value)) return Buffer.from(value) as Value;
  if (Array.isArray(value)) return value.map(snapshot) as Value;
  if (value instanceof Set) return new Set(snapshot([...value])) as Value;
  if (value instanceof Map) return new Map(snapshot([...value])) as Value;
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype !== Object.prototype && prototype !== null && !(value instanceof Batch)) return value;
  const fields = Object.entries(value).map(([name, field]) => [name, snapshot(field as unknown)]);
  return Object.setPrototypeOf(Object.fromEntries(fields), prototype) as Value;
}
