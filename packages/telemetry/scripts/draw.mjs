// Usage: node scripts/draw.mjs URL FROM TO > docs/dashboard.svg
// Renders the dashboard's panels from the Prometheus server at URL. FROM and TO are Unix times in seconds.

import { readFileSync } from 'node:fs';

const [url, from, to] = process.argv.slice(2);
const { title, panels } = JSON.parse(
  readFileSync(new URL('../dashboards/grafana.json', import.meta.url), 'utf8'),
);
const colors = ['#2a78d6', '#1baf7a', '#eda100', '#e34948', '#4a3aa7', '#e87ba4'];
const unitsPerRow = 30;
const [width, margin] = [24 * 45, 44];

const drawn = await Promise.all(panels.map(draw));
const height = Math.max(...panels.map(({ gridPos: { y, h } }) => y + h)) * unitsPerRow + 40;
process.stdout
  .write(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="12">
<title>${escape(title)}: its panels during two failovers</title>
<rect width="100%" height="100%" fill="#f4f5f7"/>
<text x="16" y="26" font-size="16" font-weight="600" fill="#1f2328">${escape(title)}</text>
${drawn.join('\n')}
</svg>
`);

async function draw({ title: heading, gridPos, targets, fieldConfig }) {
  const series = (await Promise.all(targets.map(queryRange))).flat();
  const [left, top] = [gridPos.x * 45 + 6, gridPos.y * unitsPerRow + 40];
  const [w, h] = [gridPos.w * 45 - 12, gridPos.h * unitsPerRow - 10];
  const highest = Math.max(0, ...series.flatMap(({ points }) => points.map(([, value]) => value))) || 1;
  const scale = niceMaximum(highest);
  const [plotW, plotH] = [w - margin - 14, h - 78];
  const x = (at) => margin + ((at - from) / (to - from)) * plotW;
  const y = (value) => 34 + plotH - (value / scale) * plotH;
  const { unit, custom } = fieldConfig.defaults;
  const suffix = unit === 's' ? ' s' : '';
  const grid = [0, scale / 2, scale].map(
    (value) =>
      `<path d="M${margin} ${y(value)}h${plotW}" stroke="#e3e5e8"/><text x="${margin - 6}" y="${y(value) + 4}" text-anchor="end" fill="#57606a">${+value.toPrecision(3)}${suffix}</text>`,
  );
  const ticks = Array.from({ length: 5 }, (_, n) => n / 4).map((part) => {
    const seconds = Math.round(part * (to - from));
    return `<text x="${margin + part * plotW}" y="${34 + plotH + 16}" text-anchor="middle" fill="#57606a">${seconds} s</text>`;
  });
  const lines = series.map(
    ({ points }, n) =>
      `<path d="${path(points, x, y, custom.lineInterpolation === 'stepAfter')}" fill="none" stroke="${colors[n % colors.length]}" stroke-width="2" stroke-linecap="round"/>`,
  );
  let at = margin;
  const legend = series.map(({ name }, n) => {
    const entry = `<rect x="${at}" y="${h - 20}" width="10" height="3" fill="${colors[n % colors.length]}"/><text x="${at + 14}" y="${h - 14}" fill="#1f2328">${escape(name)}</text>`;
    at += 30 + name.length * 6.4;
    return entry;
  });
  return `<g transform="translate(${left} ${top})"><rect width="${w}" height="${h}" rx="4" fill="#fff" stroke="#d8dbe0"/><text x="12" y="20" font-weight="600" fill="#1f2328">${escape(heading)}</text>${grid.join('')}${ticks.join('')}${lines.join('')}${legend.join('')}</g>`;
}

/** Runs a panel's query with Grafana's variables filled in. */
async function queryRange({ expr, legendFormat }) {
  const query = expr.replaceAll('$master_name', '.*').replaceAll('$__rate_interval', '8s');
  const parameters = new URLSearchParams({ query, start: from, end: to, step: '1' });
  const { data } = await (await fetch(`${url}/api/v1/query_range?${parameters}`)).json();
  return data.result.map(({ metric, values }) => ({
    name: legendFormat.replaceAll(/{{(\w+)}}/g, (_, label) => metric[label] ?? ''),
    points: values.map(([at, value]) => [at, Number(value)]).filter(([, value]) => Number.isFinite(value)),
  }));
}

/** Builds an SVG path that is interrupted where samples are missing. */
function path(points, x, y, isStepped) {
  let previous;
  return points
    .map(([at, value]) => {
      const isContinuous = previous !== undefined && at - previous < 2;
      previous = at;
      if (!isContinuous) return `M${x(at).toFixed(1)} ${y(value).toFixed(1)}h2`;
      return isStepped
        ? `H${x(at).toFixed(1)}V${y(value).toFixed(1)}`
        : `L${x(at).toFixed(1)} ${y(value).toFixed(1)}`;
    })
    .join('');
}

function niceMaximum(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 5, 10].map((step) => step * power).find((limit) => limit >= value * 0.999);
}

function escape(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
