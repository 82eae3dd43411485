import { createSecureContext } from 'node:tls';
import { selfSignedCertificate } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { secureContextOf } from './secure-context.ts';

const [first, second] = [selfSignedCertificate(), selfSignedCertificate()];

interface Options {
  ca: Buffer[];
  cert: string;
  key: string;
}

it.each<[string, (tls: Options) => unknown]>([
  ['a new certificate', (tls) => Object.assign(tls, { cert: second.cert, key: second.key })],
  ['another CA', (tls) => tls.ca.push(Buffer.from(second.ca))],
  ['an overwritten buffer', (tls) => tls.ca[0]?.fill('\n').write(second.ca)],
])('reuses a context until the options get %s', (_, change) => {
  const tls = { ca: [Buffer.from(first.ca.padEnd(2000, '\n'))], cert: first.cert, key: first.key };
  const context = secureContextOf(tls);
  expect(context).toBeDefined();
  expect(secureContextOf(tls)).toBe(context);
  change(tls);
  expect(secureContextOf(tls)).not.toBe(context);
});

it("keeps the application's own context, and none for the default CAs", () => {
  const secureContext = createSecureContext();
  expect(secureContextOf({ ca: first.ca, secureContext })).toBe(secureContext);
  expect(secureContextOf({})).toBeUndefined();
});
