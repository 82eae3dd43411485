import { selfSignedCertificate } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createGlideClient } from './index.ts';

const { cert, key } = selfSignedCertificate();
const bytes = { kind: 'bytes', clientCertificate: cert, clientKey: key };

test.each<[message: string, tlsAdvancedConfiguration: object, useTLS?: boolean]>([
  ['unknown option `pinnedKey` in `tlsAdvancedConfiguration`', { pinnedKey: 'a' }],
  ['unknown option `passphrase` in `mutualTls`', { mutualTls: { ...bytes, passphrase: 'a' } }],
  ['`useTLS`: expected true', { mutualTls: bytes }, false],
  ["expected 'bytes' or 'path'", { mutualTls: { ...bytes, kind: 'pkcs12' } }],
  ['got an empty value', { mutualTls: { ...bytes, clientCertificate: '' } }],
  ['key values mismatch', { mutualTls: { ...bytes, clientKey: selfSignedCertificate().key } }],
  ['the path of a file', { mutualTls: { kind: 'path', clientCertPath: cert, clientKeyPath: key } }],
])('TLS options are refused with %s', (message, tlsAdvancedConfiguration, useTLS = true) => {
  const options = { useTLS, advancedConfiguration: { tlsAdvancedConfiguration } };
  const create = (): unknown => createGlideClient('redis://127.0.0.1:1', options);
  expect(create).toThrow(message);
  expect(create).not.toThrow('PRIVATE KEY');
});
