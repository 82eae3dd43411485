import { createServer } from 'node:http';
import { bind, boundAddress } from '../bind.ts';
import { parseListenAddress, type BoundAddress, type ListenAddress } from '../options.ts';

/** The program whose health and metrics are served. */
export interface HealthSource {
  /** Why the program is not ready, or `undefined` if it is. */
  notReadyReason(): string | undefined;
  /** Metrics in the Prometheus text format. */
  metrics(): string | Promise<string>;
}

/** A running HTTP server for health checks and metrics. */
export interface HealthServer {
  readonly address: BoundAddress;
  close(): void;
}

interface Response {
  readonly code: number;
  readonly type?: string;
  readonly text: string;
}

/** Serves `/livez` (the process runs), `/readyz` (it is ready) and `/metrics` (for Prometheus) over HTTP. */
export async function startHealthServer(
  address: ListenAddress | BoundAddress,
  source: HealthSource,
): Promise<HealthServer> {
  const server = createServer((request, response) => {
    void respond(request.url ?? '/', source)
      .catch((error: unknown): Response => ({ code: 500, text: `${String(error)}\n` }))
      .then(({ code, type = 'text/plain; charset=utf-8', text }) =>
        response.writeHead(code, { 'content-type': type }).end(text),
      );
  });
  await bind(
    server,
    typeof address === 'object' ? address : parseListenAddress(address, 'status', '127.0.0.1'),
  );
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { address: boundAddress(server), close };
}

async function respond(url: string, source: HealthSource): Promise<Response> {
  switch (url.split('?', 1)[0]) {
    case '/livez':
      return { code: 200, text: 'ok\n' };
    case '/readyz': {
      const reason = source.notReadyReason();
      return reason === undefined ? { code: 200, text: 'ok\n' } : { code: 503, text: `${reason}\n` };
    }
    case '/metrics':
      return { code: 200, type: 'text/plain; version=0.0.4; charset=utf-8', text: await source.metrics() };
    default:
      return { code: 404, text: 'Not found. Use /livez, /readyz or /metrics.\n' };
  }
}
