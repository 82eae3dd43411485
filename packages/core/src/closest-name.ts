/** The name that `key` most likely misspells, ignoring case. Short names are allowed only one edit. */
export function closestName(key: string, names: readonly string[]): string | undefined {
  const within = (edits: number): string | undefined =>
    names.find((name) => isWithin(key.toLowerCase(), name.toLowerCase(), edits));
  return within(0) ?? within(1) ?? (key.length > 4 ? within(2) : names.find((name) => name === `${key}Ms`));
}

/** An edit adds, removes or replaces a character, or swaps two adjacent ones. */
function isWithin(a: string, b: string, edits: number): boolean {
  if (a === b || edits === 0) return a === b;
  if (a[0] === b[0]) return isWithin(a.slice(1), b.slice(1), edits);
  const skip = (inA: number, inB: number): boolean => isWithin(a.slice(inA), b.slice(inB), edits - 1);
  return skip(1, 0) || skip(0, 1) || skip(1, 1) || (a[0] === b[1] && a[1] === b[0] && skip(2, 2));
}
