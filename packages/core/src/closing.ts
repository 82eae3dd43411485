import { setMaxListeners } from 'node:events';

/** A controller for whose signal any number of calls and connections may wait, without Node's warning of a leak. */
export function closingController(): AbortController {
  const controller = new AbortController();
  try {
    setMaxListeners(0, controller.signal);
  } catch {
    // In a simulated browser (jsdom) the signal is not one of Node.js, which refuses it here. It has no limit anyway.
  }
  return controller;
}
