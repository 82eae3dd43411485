import { equal } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { OpenTelemetry } from '@valkey/valkey-glide';
import { program } from './support.mjs';

program("GLIDE's spans have the master's port", {}, async ({ master, deployment, closeLater }) => {
  const file = resolve('spans.json');
  OpenTelemetry.init({ traces: { endpoint: `file://${file}`, samplePercentage: 100 }, flushIntervalMs: 100 });
  const client = createGlideClient(deployment, { requestTimeout: 5000 });
  closeLater(() => client.close());
  await client.set('key', 'value');
  const port = await eventually(() => /"server\.port":"(\d+)"/.exec(readFileSync(file, 'utf8'))[1]);
  equal(Number(port), master.port);
});
