#!/usr/bin/env node
import { setMaxListeners } from 'node:events';
import { constants } from 'node:os';
import { processContext } from './terminal/context.ts';
import { exitCodes } from './terminal/exit-code.ts';
import { run } from './main.ts';
import { printable } from './terminal/quote.ts';

const interrupt = new AbortController();
const stdoutClosed = new AbortController();
// Each connection listens to these signals.
setMaxListeners(0, interrupt.signal, stdoutClosed.signal);
const context = processContext(interrupt.signal, stdoutClosed.signal);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    if (signal === 'SIGHUP' && context.ignoresHangup === true) return;
    // Under a package manager, one Ctrl-C arrives twice.
    if (interrupt.signal.aborted && !context.mustFinish) process.exit(128 + constants.signals[signal]);
    interrupt.abort();
  });
}
/** `guard` and `proxy` keep running if stdout fails, because they use it only for their log. */
const isService = ['guard', 'proxy'].includes(process.argv[2] ?? '');
let hasReportedStdoutError = false;
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  stdoutClosed.abort();
  // A closed pipe or terminal is not an error, but a full disk is.
  if (error.code === 'EPIPE' || error.code === 'EIO' || hasReportedStdoutError) return;
  hasReportedStdoutError = true;
  process.stderr.write(`error: cannot write to stdout: ${error.message}\n`);
  if (!isService) process.once('exit', (code) => (process.exitCode = code || exitCodes.failed));
});
process.stderr.on('error', () => {});
if (process.listenerCount('warning') > 0) {
  // Node's default format adds a process ID and a hint about --trace-warnings.
  process.removeAllListeners('warning');
  process.on('warning', ({ message, code }: NodeJS.ErrnoException) => {
    if (code === 'SWITCHMASTER_PASSWORD_UNASKED' && context.hasSharedPassword) return;
    process.stderr.write(`warning: ${printable(context.translate(message))}\n`);
  });
}
process.exitCode = await run(process.argv.slice(2), context);
