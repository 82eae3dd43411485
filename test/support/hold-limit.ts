type Reserve = (args: unknown) => { readonly release: () => void } | undefined;

/** Leaves room for one more reservation below the limit of a hold. Returns a function that frees the memory. */
export function fillHoldLimit(reserve: Reserve): () => void {
  const reservations: NonNullable<ReturnType<Reserve>>[] = [];
  for (let next = reserve([]); next; next = reserve([])) reservations.push(next);
  reservations.pop()?.release();
  return () => reservations.forEach(({ release }) => release());
}
