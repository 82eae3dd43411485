import type { Box } from './topology-layout.ts';
import { svg } from './dom.ts';

export type Failure = 'dead' | 'frozen' | 'isolated';

/** The outline of a server. A failed server also gets a badge, and an isolated one a second border. */
export function nodeShape(
  { x, y, width, height, radius }: Box & { radius: number },
  failure: Failure | undefined,
): SVGElement[] {
  const outline = svg('rect', { x, y, width, height, rx: radius, class: 'outline' });
  if (!failure) return [outline];
  const wall = { x: x - 5, y: y - 5, width: width + 10, height: height + 10, rx: radius + 5, class: 'wall' };
  return [
    outline,
    ...(failure === 'isolated' ? [svg('rect', wall)] : []),
    badge(failure, x + width - 3, y + 3),
  ];
}

/** A small icon: a cross for dead, a pause symbol for frozen, a broken line for isolated. */
export function badge(failure: Failure, x: number, y: number): SVGElement {
  const icons = {
    dead: 'M -4 -4 L 4 4 M 4 -4 L -4 4',
    frozen: 'M -2.5 -4 V 4 M 2.5 -4 V 4',
    isolated: 'M -5 0 H -1.5 M 1.5 0 H 5 M 0 -4.5 V 4.5',
  };
  return svg(
    'g',
    { class: `badge ${failure}`, transform: `translate(${x} ${y})` },
    svg('circle', { r: 9 }),
    svg('path', { d: icons[failure] }),
  );
}
