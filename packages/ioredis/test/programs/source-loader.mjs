// An ESM loader that supplies the source of CommonJS modules. Node.js then loads them without `require()`.
import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { isMainThread } from 'node:worker_threads';

// oxlint-disable-next-line typescript/no-deprecated -- only an asynchronous loader has this effect
if (isMainThread) register(import.meta.url);

export async function load(url, context, next) {
  const result = await next(url, context);
  return result.format === 'commonjs' ? { ...result, source: readFileSync(new URL(url), 'utf8') } : result;
}
