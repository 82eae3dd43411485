export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Layout {
  readonly height: number;
  readonly sentinels: readonly Box[];
  readonly application: Box;
  readonly nodes: readonly Box[];
}

const rows = { sentinels: 12, application: 122, nodes: 244 };
const heights = { sentinel: 58, application: 52, node: 76 };
const archHeight = 52;
const edge = 8;
const gap = 12;
const maxBoxWidth = 148;

/**
 * Positions in CSS pixels: sentinels above the application, nodes below it. Servers keep their position in a
 * failover, which makes the change of master easy to see.
 */
export function layOut(width: number, sentinels: number, nodes: number): Layout {
  return {
    height: rows.nodes + heights.node + archHeight,
    sentinels: spread(width, sentinels, rows.sentinels, heights.sentinel),
    application: { x: edge, y: rows.application, width: width - 2 * edge, height: heights.application },
    nodes: spread(width, nodes, rows.nodes, heights.node),
  };
}

export function middle({ x, width }: Box): number {
  return x + width / 2;
}

export function bottom({ y, height }: Box): number {
  return y + height;
}

function spread(width: number, boxes: number, y: number, height: number): readonly Box[] {
  const slot = (width - 2 * edge) / boxes;
  const boxWidth = Math.min(slot - gap, maxBoxWidth);
  return Array.from({ length: boxes }, (_, i) => {
    return { x: edge + slot * i + (slot - boxWidth) / 2, y, width: boxWidth, height };
  });
}
