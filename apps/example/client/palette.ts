/** Theme colors for canvases, which cannot use CSS custom properties. */
export type Palette = { muted: string; grid: string; held: string; danger: string };

const cache: Map<string, string> = new Map();

/** Resolves a CSS custom property such as `--muted` to a color. */
export function colorOf(element: Element, property: string): string {
  const found = cache.get(property);
  if (found !== undefined) return found;
  const probe = document.createElement('span');
  probe.style.color = `var(${property})`;
  element.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  cache.set(property, color);
  return color;
}

export function paletteOf(element: Element): Palette {
  return {
    muted: colorOf(element, '--muted'),
    grid: colorOf(element, '--grid'),
    held: colorOf(element, '--held'),
    danger: colorOf(element, '--danger'),
  };
}

export function fontOf(element: Element, ratio: number): string {
  return `${11 * ratio}px ${getComputedStyle(element).fontFamily}`;
}

/** Clears the cache after a theme change. */
export function clearColorCache() {
  cache.clear();
}
