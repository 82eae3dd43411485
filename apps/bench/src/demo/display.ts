import { createLogUpdate } from 'log-update';
import { formatCount } from '../util/numbers.ts';
import type { Colors } from '../util/terminal.ts';
import { renderView } from './render.ts';
import type { View } from './view.ts';

/** Terminal output for one run. */
export interface Display {
  announce(line: string): void;
  /** Called many times a second while the run is in progress. */
  update(view: View): void;
  finish(view: View): void;
}

/** The usable width. The last column stays empty, because some terminals wrap there. */
export function widthOf(stream: NodeJS.WriteStream): number {
  return Math.max(60, Math.min(stream.isTTY ? stream.columns : 100, 140) - 1);
}

export function createDisplay(stream: NodeJS.WriteStream, colors: Colors): Display {
  const render = (view: View): string => renderView(view, widthOf(stream), colors);
  if (stream.isTTY && process.env['TERM'] !== 'dumb') {
    const log = createLogUpdate(stream);
    return {
      announce: (line) => log(colors.dim(`${line}\n`)),
      update: (view) => log(`${render(view)}\n`),
      finish: (view) => {
        // Write directly: log-update truncates output that is taller than the terminal.
        log.clear();
        log.done();
        stream.write(`${render(view)}\n\n`);
      },
    };
  }
  let lastInterval = 0;
  return {
    announce: (line) => void stream.write(`${line}\n`),
    // Not a terminal: print a progress line every two seconds, and the chart at the end.
    update: ({ title, now = 0, clients }) => {
      const interval = Math.floor(now / 2000);
      if (interval === lastInterval) return;
      lastInterval = interval;
      const notes = clients.map(({ name, note }) => `${name} ${note}`).join('; ');
      stream.write(`${title}, ${formatCount(now)} ms: ${notes}\n`);
    },
    finish: (view) => void stream.write(`\n${render(view)}\n\n`),
  };
}
