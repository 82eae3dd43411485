import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';

const headerLength = 12;
const typeA = 1;

/** Resolves a name for the client at `source`. `undefined` means NXDOMAIN. */
export type Lookup = (name: string, source: string) => string | undefined;

/** Starts a DNS server that serves only IPv4 addresses. */
export async function startDnsServer(host: string, port: number, lookup: Lookup): Promise<Socket> {
  const socket = createSocket('udp4', (query, from) => {
    socket.send(
      respond(query, (name) => lookup(name, from.address)),
      from.port,
      from.address,
    );
  });
  socket.bind(port, host);
  await once(socket, 'listening');
  // The pod that sent a query may be gone when the response is sent.
  return socket.on('error', () => {});
}

/** Builds the response to a query with one question (RFC 1035, section 4.1). */
function respond(query: Buffer, lookup: (name: string) => string | undefined): Buffer {
  const labels: string[] = [];
  let offset = headerLength;
  for (let length = query[offset]; length; length = query[offset]) {
    labels.push(query.toString('ascii', offset + 1, offset + 1 + length));
    offset += length + 1;
  }
  const address = lookup(labels.join('.').toLowerCase());
  // For a name that exists, a query of another type gets an empty response instead of NXDOMAIN.
  const hasRecord = address !== undefined && query.readUInt16BE(offset + 1) === typeA;

  const header = Buffer.alloc(headerLength);
  query.copy(header, 0, 0, 2);
  const authoritativeResponse = 0x8580;
  const nameError = 3;
  header.writeUInt16BE(authoritativeResponse | (address === undefined ? nameError : 0), 2);
  header.writeUInt16BE(1, 4);
  header.writeUInt16BE(hasRecord ? 1 : 0, 6);
  const question = query.subarray(headerLength, offset + 5);
  return Buffer.concat([header, question, ...(hasRecord ? [addressRecord(address)] : [])]);
}

function addressRecord(address: string): Buffer {
  const record = Buffer.alloc(16);
  const pointerToQuestion = 0xc000 | headerLength;
  const classInternet = 1;
  const ttlSeconds = 5;
  record.writeUInt16BE(pointerToQuestion, 0);
  record.writeUInt16BE(typeA, 2);
  record.writeUInt16BE(classInternet, 4);
  record.writeUInt32BE(ttlSeconds, 6);
  record.writeUInt16BE(4, 10);
  record.set(address.split('.').map(Number), 12);
  return record;
}
