import { clearInterval, setInterval } from 'node:timers';
import { createNoopMeter, metrics, type Meter } from '@opentelemetry/api';

const pollIntervalMs = 500;
/** Poll for one minute. An application that has not set up its SDK by then probably has none. */
const maxPolls = 120;

/**
 * Calls `start` with a meter as soon as the application registers a global meter provider. Unlike tracers,
 * meters obtained before the registration stay no-ops, and the API has no event for it, so this polls.
 */
export function onMeterProvider(scope: string, start: (meter: Meter) => () => void): () => void {
  const available = globalMeter(scope);
  if (available) return start(available);
  let polls = 0;
  const timer = setInterval(() => {
    const meter = globalMeter(scope);
    if (meter || ++polls === maxPolls) clearInterval(timer);
    if (meter) stop = start(meter);
  }, pollIntervalMs).unref();
  let stop = (): void => clearInterval(timer);
  return () => stop();
}

function globalMeter(scope: string): Meter | undefined {
  const meter = metrics.getMeter(scope);
  return meter === createNoopMeter() ? undefined : meter;
}
