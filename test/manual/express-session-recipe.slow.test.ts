// Runs the advice of docs/recipes.md for express-session.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runExample } from '@switchmaster/test-support/readme';
import { startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';

const page = await readFile(new URL('../../docs/recipes.md', import.meta.url), 'utf8');
const [, client] = /give connect-redis[^`]*`([^`]*)`/.exec(page) ?? [];
const [, endLogin = 'res.end()'] = /`(req\.session\.save\([^`]*)`/.exec(page) ?? [];

const code = `
  import { createClient } from '@switchmaster/node-redis';
  import { RedisStore } from 'connect-redis';
  import session from 'express-session';

  const resolver = { name: 'mymaster', sentinels: ['s1:26379'] };
  export const client = await ${client}.on('error', () => {}).connect();
  const store = new RedisStore({ client });
  const middleware = session({ store, secret: 'secret', resave: false, saveUninitialized: false });

  export function listener(req, res) {
    const next = () => res.headersSent || res.writeHead(500).end();
    middleware(req, res, (error) => {
      if (error) return next(error);
      if (req.url === '/logout') return ${endLogin.replace('save', 'destroy')};
      req.session.user = 'ada';
      ${endLogin};
    });
  }`;

test('a login and a logout get status 200 only if a replica has them', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const options = { from: import.meta.url, inside: import.meta.dirname, sentinels: cluster.sentinels };
  const { exports } = await runExample({ heading: '', code, expectedOutput: [] }, options);
  const app = exports as { listener: RequestListener; client: { destroy(): void } };
  onTestFinished(() => app.client.destroy());
  const server = createServer(app.listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const request = (path: string, cookie = ''): Promise<Response> =>
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, { headers: { cookie } });

  const login = await request('/login');
  expect(login.status).toBe(200);
  const [replica] = await cluster.replicas();
  expect(await replica?.command('KEYS', 'sess:*')).toHaveLength(1);

  await cluster.freeze(replica ?? '');
  const cookie = login.headers.getSetCookie()[0]?.split(';')[0];
  const responses = await Promise.all([request('/login'), request('/logout', cookie)]);
  expect(responses.map(({ status }) => status)).toEqual([500, 500]);
});
