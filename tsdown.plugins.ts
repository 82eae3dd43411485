import type { Rolldown } from 'tsdown';

/**
 * Before Node.js 24, the sandbox of Jest 29 has no `Symbol.dispose` or `Symbol.asyncDispose`. A compiled `using` then
 * looks for a registered symbol, so the test kit's methods need the same fallback. The sources cannot contain it,
 * because TypeScript recognizes only the plain form.
 */
export const disposeFallback: Rolldown.Plugin = {
  name: 'dispose-fallback',
  renderChunk(source, { fileName, moduleIds }) {
    const isTestKit = moduleIds.some((id) => /packages[\\/]testing[\\/]src/.test(id));
    if (!isTestKit || !/\.[cm]js$/.test(fileName)) return null;
    const code = source.replaceAll(/\[(Symbol\.(?:dispose|asyncDispose))\]/g, '[$1 ?? Symbol.for("$1")]');
    return { code, map: null };
  },
};
