import { createServer } from 'node:http';
import { listenAt, placeOf } from '../listen/listen.ts';
import { type Listen, type Place, place } from '../options.ts';

/** The program whose health and metrics are served. */
export interface StatusSubject {
  /** Why it cannot do its work now; `undefined` if it can. */
  obstacle(): string | undefined;
  /** In the text format of Prometheus. */
  metrics(): string | Promise<string>;
}

export interface Status {
  readonly place: Place;
  close(): void;
}

interface Answer {
  readonly code: number;
  readonly type?: string;
  readonly text: string;
}

/** Serves `/livez`: the process runs. `/readyz`: it can do its work. `/metrics`: for Prometheus. */
export async function openStatus(where: Listen | Place, subject: StatusSubject): Promise<Status> {
  const server = createServer((request, response) => {
    void answer(request.url ?? '/', subject)
      .catch((error: unknown): Answer => ({ code: 500, text: `${String(error)}\n` }))
      .then(({ code, type = 'text/plain; charset=utf-8', text }) =>
        response.writeHead(code, { 'content-type': type }).end(text),
      );
  });
  await listenAt(server, typeof where === 'object' ? where : place(where, 'status', '127.0.0.1'));
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { place: placeOf(server), close };
}

async function answer(url: string, subject: StatusSubject): Promise<Answer> {
  switch (url.split('?', 1)[0]) {
    case '/livez':
      return { code: 200, text: 'ok\n' };
    case '/readyz': {
      const obstacle = subject.obstacle();
      return obstacle === undefined ? { code: 200, text: 'ok\n' } : { code: 503, text: `${obstacle}\n` };
    }
    case '/metrics':
      return { code: 200, type: 'text/plain; version=0.0.4; charset=utf-8', text: await subject.metrics() };
    default:
      return { code: 404, text: 'expected /livez, /readyz or /metrics\n' };
  }
}
