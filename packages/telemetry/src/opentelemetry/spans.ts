import { SpanKind, type Tracer } from '@opentelemetry/api';
import { formatAddress, type NodeAddress, type Resolver } from '@switchmaster/core';
import { attributesOf } from './attributes.ts';

interface Failover {
  readonly name: string;
  readonly reason: string;
  readonly at: number;
  readonly startedAt: number;
  readonly from: NodeAddress;
  readonly to: NodeAddress;
  readonly phases?: object;
}

/** Records a span for each master change, and for each hold that ends without one. */
export function traceFailovers(resolver: Resolver, tracer: Tracer): () => void {
  const cleanups = [
    resolver.on('switch', ({ from, phases, at, ...rest }) => {
      if (from) record(tracer, { ...rest, phases, at, from, startedAt: phases.heldAt ?? at });
    }),
    resolver.on('release', ({ master, heldMs, at, ...rest }) =>
      record(tracer, { ...rest, at, from: master, to: master, startedAt: at - heldMs }),
    ),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}

function record(tracer: Tracer, { name, reason, at, startedAt, from, to, phases = {} }: Failover): void {
  const span = tracer.startSpan('switchmaster.failover', {
    kind: SpanKind.INTERNAL,
    // A failover is not part of whichever request happens to be active.
    root: true,
    startTime: startedAt,
    attributes: {
      ...attributesOf(name, to),
      'switchmaster.failover.reason': reason,
      'switchmaster.failover.from': formatAddress(from),
    },
  });
  for (const [phase, seenAt] of Object.entries(phases))
    span.addEvent(phase.replace(/At$/, ''), seenAt as number);
  span.end(at);
}
