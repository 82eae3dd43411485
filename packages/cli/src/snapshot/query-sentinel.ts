import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import { query, type Member } from '../servers/member.ts';
import { parseInfo, toAddress, toRow, toRows, toStrings } from '../servers/replies.ts';
import type { Sentinel } from '../servers/sentinels/discovery.ts';
import { type ClientList, emptyClientList } from './client-list.ts';
import { allowsAnonymous } from './query-node.ts';
import { certificateOf, QueryRunner } from './query-runner.ts';
import { missingPermissionsAtSentinel } from './missing-permissions.ts';
import type { SentinelSnapshot } from './snapshot.ts';

/** Collects everything that the rules need from one sentinel. */
export async function querySentinel(
  member: Sentinel,
  name: string,
  readClients: (member: Member) => Promise<ClientList>,
): Promise<SentinelSnapshot> {
  const queries = new QueryRunner(member);
  const [id, info, address, master, replicas, peers, quorum] = await queries.run([
    ['SENTINEL', 'MYID'],
    ['INFO'],
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name],
    ['SENTINEL', 'MASTER', name],
    ['SENTINEL', 'REPLICAS', name],
    ['SENTINEL', 'SENTINELS', name],
    ['SENTINEL', 'CKQUORUM', name],
  ]);
  const clients = queries.failure ? emptyClientList : await readClients(member);
  const missingPermissions = await missingPermissionsAtSentinel(queries, clients.sentinelUsers);
  // No rule needs these, so a denial is not reported.
  const optional = async (command: string, ...args: string[]): Promise<Reply> =>
    member.connection && !queries.failure
      ? await query(member.connection, command, ...args).catch(() => null)
      : null;
  const [defaultUser, config] = await Promise.all([
    optional('ACL', 'GETUSER', 'default'),
    optional('SENTINEL', 'CONFIG', 'GET', 'tls-verify-hostnames'),
  ]);
  const [host, port] = toStrings(address ?? null);
  return {
    kind: 'sentinel',
    address: member.address,
    failure: queries.failure,
    deniedCommands: [...queries.deniedCommands, ...clients.deniedCommands],
    clientListFailure: clients.failure,
    certificate: certificateOf(member),
    missingPermissions,
    allowsAnonymous: allowsAnonymous(defaultUser),
    info: parseInfo(info ?? null),
    id: typeof id === 'string' ? id : member.id,
    isBalanced: member.isBalanced,
    announced: undefined,
    announcedFailure: undefined,
    masterAddress: toAddress(host, port),
    master: toRow(master ?? null),
    replicas: toRows(replicas ?? null),
    peers: toRows(peers ?? null),
    verifiesHostnames: toRow(config).get('tls-verify-hostnames') === 'yes',
    quorumError: quorumError(quorum),
  };
}

/** Other errors, such as `NOPERM`, say nothing about the quorum. */
function quorumError(reply: Reply | undefined): string | undefined {
  return reply instanceof ReplyError && reply.code === 'NOQUORUM' ? reply.message : undefined;
}
