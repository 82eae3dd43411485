import type { LaneState, NodeView, SentinelView, Topology } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { html, setText, svg } from './dom.ts';
import { shortAddress } from './format.ts';
import { bottom, type Box, type Layout, layOut, middle } from './topology-layout.ts';
import { describeTopology, phaseLabel, roleLabel, failureOf } from './topology-labels.ts';
import { badge, nodeShape } from './topology-shapes.ts';

/** The topology diagram, redrawn on every change. */
export function topologyView(host: HTMLElement): { render(model: Model): void } {
  const diagram = svg('svg', { role: 'img', 'aria-labelledby': 'topology-description' });
  const description = html('p', { id: 'topology-description', class: 'visually-hidden' });
  host.append(diagram, description);

  let shown: Model | undefined;
  let width = 0;

  const draw = () => {
    if (!shown || width === 0) return;
    const { topology, lanes } = shown;
    const layout = layOut(width, topology.sentinels.length, topology.nodes.length);
    diagram.setAttribute('viewBox', `0 0 ${width} ${layout.height}`);
    diagram.setAttribute('height', String(layout.height));
    diagram.replaceChildren(...paint(topology, lanes, layout));
    setText(description, describeTopology(topology));
  };

  new ResizeObserver(([entry]) => {
    width = Math.round(entry?.contentRect.width ?? 0);
    draw();
  }).observe(host);

  return {
    render(model) {
      const same = shown?.topology === model.topology && sameLanes(shown.lanes, model.lanes);
      shown = model;
      if (!same) draw();
    },
  };
}

function sameLanes(a: readonly LaneState[], b: readonly LaneState[]): boolean {
  return a.every(({ enabled }, i) => enabled === b[i]?.enabled);
}

function paint(topology: Topology, lanes: readonly LaneState[], layout: Layout): SVGElement[] {
  return [
    ...topology.sentinels.map((each, i) => sentinelLink(each, layout.sentinels[i], layout.application)),
    ...topology.nodes.flatMap((node, i) => [
      ...replication(node, i, topology, layout),
      ...traffic(node, layout.nodes[i], topology, lanes, layout.application),
    ]),
    ...topology.sentinels.map((each, i) => sentinelBox(each, i, layout.sentinels[i])),
    applicationBox(topology, layout.application),
    ...topology.nodes.map((node, i) => nodeBox(node, topology, layout.nodes[i])),
  ].filter((element) => element !== undefined);
}

function sentinelLink(
  { address, link }: SentinelView,
  box: Box | undefined,
  application: Box,
): SVGElement | undefined {
  if (!box) return undefined;
  const x = middle(box);
  const line = svg('line', { x1: x, x2: x, y1: bottom(box), y2: application.y });
  const mark = link === 'connected' ? [] : [badge('dead', x, (bottom(box) + application.y) / 2)];
  return svg('g', { class: `link ${link}`, 'data-link': address }, line, ...mark);
}

/**
 * One line per switchmaster lane, from the application to the master. During a hold, the lines stop halfway.
 */
function traffic(
  { address }: NodeView,
  box: Box | undefined,
  { master, phase }: Topology,
  lanes: readonly LaneState[],
  application: Box,
): SVGElement[] {
  if (!box || address !== master) return [];
  const held = phase === 'holding';
  const ours = lanes.filter((lane) => lane.ours && lane.enabled);
  const top = bottom(application);
  const end = held ? (top + box.y) / 2 : box.y;
  const lines = ours.map(({ name }, i) => {
    const x = middle(box) + (i - (ours.length - 1) / 2) * 9;
    return svg('line', {
      x1: x,
      x2: x,
      y1: top,
      y2: end,
      class: 'lane',
      style: `stroke: var(--lane-${name})`,
    });
  });
  const halfWidth = 9 * ours.length;
  const gate = svg('line', {
    x1: middle(box) - halfWidth,
    x2: middle(box) + halfWidth,
    y1: end,
    y2: end,
    class: 'gate',
  });
  const label = svg('text', { x: middle(box), y: end + 17, class: 'small' }, 'held');
  return [svg('g', { class: 'traffic', 'data-traffic': address }, ...lines, ...(held ? [gate, label] : []))];
}

function replication(
  { role, replicates, linkUp }: NodeView,
  index: number,
  { nodes }: Topology,
  layout: Layout,
): SVGElement[] {
  const from = layout.nodes[nodes.findIndex(({ address }) => address === replicates)];
  const to = layout.nodes[index];
  if (role !== 'replica' || !from || !to) return [];
  const side = Math.sign(middle(to) - middle(from));
  const [x1, x2] = [middle(from) + side * 14, middle(to) - side * 8];
  const y = bottom(from);
  const depth = Math.abs(x2 - x1) > 1.5 * (from.width + 12) ? 62 : 40;
  const path = `M ${x1} ${y} C ${x1} ${y + depth}, ${x2} ${y + depth}, ${x2} ${y + 9}`;
  const head = `M ${x2 - 5} ${y + 10} L ${x2} ${y + 2} L ${x2 + 5} ${y + 10} Z`;
  const mark = linkUp ? [] : [badge('dead', (x1 + x2) / 2, y + depth * 0.75)];
  const parts = [svg('path', { d: path }), svg('path', { d: head, class: 'head' }), ...mark];
  return [svg('g', { class: `replication ${linkUp ? 'up' : 'down'}` }, ...parts)];
}

function sentinelBox(sentinel: SentinelView, index: number, box: Box | undefined): SVGElement | undefined {
  if (!box) return undefined;
  const { address, master, configEpoch, state } = sentinel;
  const failure = failureOf(sentinel);
  const epoch = box.width < 120 ? `(${configEpoch ?? 0})` : `epoch ${configEpoch ?? 0}`;
  const reported = master ? `${shortAddress(master)} ${epoch}` : 'no reply yet';
  return svg(
    'g',
    { class: `member sentinel ${failure ?? ''}`, 'data-sentinel': address, 'data-state': state },
    ...nodeShape({ ...box, radius: box.height / 2 }, failure),
    svg('text', { x: middle(box), y: box.y + 24, class: 'name' }, `S${index + 1} ${shortAddress(address)}`),
    svg('text', { x: middle(box), y: box.y + 43, class: 'small' }, failure ?? reported),
  );
}

function applicationBox(topology: Topology, box: Box): SVGElement {
  const { x, y, width, height } = box;
  const epoch = `epoch ${topology.configEpoch}${topology.minority ? ', minority' : ''}`;
  return svg(
    'g',
    { class: `application ${topology.phase}`, 'data-phase': topology.phase },
    svg('rect', { x, y, width, height, rx: 8 }),
    svg('text', { x: x + 14, y: y + 22, class: 'name start' }, 'this application'),
    svg('text', { x: x + 14, y: y + 40, class: 'small start' }, phaseLabel(topology)),
    svg('text', { x: x + width - 14, y: y + 22, class: 'small end' }, topology.name),
    svg('text', { x: x + width - 14, y: y + 40, class: 'small end' }, epoch),
  );
}

function nodeBox(node: NodeView, topology: Topology, box: Box | undefined): SVGElement | undefined {
  if (!box) return undefined;
  const role = roleLabel(node, topology);
  const failure = failureOf(node);
  const lines = [...(node.role === null && failure ? [] : [role]), ...(failure ? [failure] : [])];
  const top = box.y + (lines.length > 1 ? 23 : 33);
  return svg(
    'g',
    {
      class: `member node ${role.replaceAll(' ', '-')} ${failure ?? ''}`,
      'data-node': node.address,
      'data-role': role,
      'data-state': failure ?? 'running',
    },
    ...nodeShape({ ...box, radius: 8 }, failure),
    svg('text', { x: middle(box), y: top, class: 'name' }, shortAddress(node.address)),
    ...lines.map((line, i) => {
      return svg('text', { x: middle(box), y: top + 20 + i * 17, class: 'small' }, line);
    }),
  );
}
