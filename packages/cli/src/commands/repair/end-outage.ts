import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { Servers } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../servers/connection-options.ts';
import { openDeployment } from '../../servers/deployment.ts';
import type { KnownBalancers } from '../../servers/sentinels/balancers.ts';
import { type Command, formatCommand, nodePassword } from '../../diagnosis/advice.ts';
import { type ClientListReader, readClientList } from '../../snapshot/client-list.ts';
import { collectSnapshot } from '../../snapshot/collect.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { sentinelNodePassword } from '../../diagnosis/monitoring.ts';
import { isFailingOver, masterState } from '../../snapshot/master-state.ts';
import { hasUnrelatedData, keyCount, replicasAheadOfMaster } from '../../snapshot/replication-history.ts';
import { replicaLink } from '../../diagnosis/rules/replica-link.ts';
import { stuckFailover } from '../../diagnosis/rules/stuck-failover.ts';
import { type Diagnosis, runRules } from '../../diagnosis/run-rules.ts';
import { masterOf, type Snapshot, sortSnapshot } from '../../snapshot/snapshot.ts';
import { overrideDownAfter, setDownAfter } from '../../temporary-settings/down-after.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';

/** A snapshot, and the means to reach the sentinels that it describes. */
export interface RepairSnapshot extends Snapshot {
  readonly servers: Servers;
}

/** The doctor's commands for ending an outage. */
export interface Recovery {
  readonly snapshot: Snapshot;
  readonly newMaster: NodeAddress;
  readonly commands: readonly Command[];
  readonly question: string | undefined;
}

export function recoveryFor(snapshot: Snapshot): Recovery | undefined {
  const { newMaster, commands, question } = headlineOf(snapshot).outage ?? {};
  return newMaster && commands && { snapshot, newMaster, commands, question };
}

/** A finding about a failover that only the operator can end. */
export function stuckFinding(snapshot: Snapshot): Pick<Diagnosis, 'what' | 'todo'> | undefined {
  return runRules(snapshot, [stuckFailover])[0];
}

/** A finding about a restarted master that is still loading, or may lack writes that another node has. */
export function restartFinding(snapshot: Snapshot): Pick<Diagnosis, 'what' | 'todo'> | undefined {
  if (isFailingOver(snapshot)) return undefined;
  if (masterState(snapshot) === 'loading') return headlineOf(snapshot).outage;
  return replicasAheadOfMaster(snapshot).length > 0
    ? runRules(snapshot, [replicaLink])[0]
    : secondMasterFinding(snapshot);
}

/** A master that has never received replication data was not promoted, so no failover explains the second one. */
function secondMasterFinding(snapshot: Snapshot): Pick<Diagnosis, 'what' | 'todo'> | undefined {
  const master = masterOf(snapshot);
  if (master?.info.get('total_net_repl_input_bytes') !== '0') return undefined;
  const second = snapshot.nodes.find(
    (node) =>
      node.role === 'master' &&
      hasUnrelatedData(node, master) &&
      (keyCount(node) ?? 0) > (keyCount(master) ?? 0),
  );
  return (
    second && {
      what: `The second master ${formatAddress(second.address)} has data that the master may lack.`,
      todo: 'Back it up now, before the sentinels demote it. "switchmaster doctor" prints the command.',
    }
  );
}

export async function takeSnapshot(
  options: ConnectionOptions,
  signal: AbortSignal,
  balancers?: KnownBalancers,
  clientListReader: ClientListReader = readClientList,
): Promise<RepairSnapshot> {
  using deployment = await openDeployment(options, signal, { balancers });
  const snapshot = await collectSnapshot(deployment, signal, { clientListReader });
  signal.throwIfAborted();
  return { ...sortSnapshot(snapshot), servers: deployment.servers };
}

/**
 * Runs the commands, and returns the failures. Before the first command and after each wait, checks that the same node
 * should still be promoted, because the master may have recovered. Temporary settings are restored in any case.
 */
export async function endOutage(
  options: ConnectionOptions,
  confirmed: Recovery,
  signal: AbortSignal,
  balancers?: KnownBalancers,
): Promise<string[]> {
  const recheck = (snapshot: Snapshot, running?: Recovery): Recovery => {
    const current = recoveryFor(snapshot);
    // The commands that have already run may make a question obsolete, such as the one about `replica-priority 0`. So
    // only check that no new question has come up.
    const questions = current?.question?.split(/(?<=\?) /) ?? [];
    const isConfirmed = questions.every((question) => confirmed.question?.includes(question));
    const isSame = current && sameAddress(current.newMaster, confirmed.newMaster);
    if (current && isSame && isConfirmed && (!running || isSameMethod(current, running))) return current;
    throw new Error('The deployment has changed, so nothing was promoted. Run "switchmaster doctor".');
  };
  const failures: string[] = [];
  let cleanUp: (() => Promise<string[]>) | undefined;
  try {
    const snapshot = await takeSnapshot(options, signal, balancers);
    const running = recheck(snapshot);
    const { commands } = running;
    const password = sentinelNodePassword(snapshot, options);
    if (password === undefined && commands.some(({ args }) => args.includes(nodePassword)))
      return [
        'The password that the sentinels use for the nodes is unknown. Run the commands that "switchmaster doctor" prints.',
      ];
    cleanUp = () => sendCleanup(snapshot.servers, commands);
    for (const command of commands.filter(({ isCleanup }) => !isCleanup)) {
      if (command.afterMs !== undefined) {
        await sleep(command.afterMs, undefined, { signal });
        recheck(await takeSnapshot(options, signal, balancers), running);
      }
      const failure = await send(snapshot.servers, command, password);
      if (failure !== undefined) failures.push(failure);
      // Stop if a command on a node fails, because later commands depend on it. Continue if a command on a sentinel
      // fails: stopping between `SENTINEL REMOVE` and `SENTINEL MONITOR` would leave the master unmonitored.
      if (failure !== undefined && command.args[0] !== 'SENTINEL') break;
    }
  } catch (error) {
    failures.push((error as Error).message);
  }
  return [...failures, ...((await cleanUp?.()) ?? [])];
}

async function sendCleanup(servers: Servers, commands: readonly Command[]): Promise<string[]> {
  const failures: string[] = [];
  for (const command of commands.filter(({ isCleanup }) => isCleanup)) {
    await sleep(command.afterMs ?? 0);
    const failure = await send(servers, command);
    if (failure !== undefined) failures.push(failure);
  }
  return failures;
}

/** If the doctor no longer advises `SENTINEL FAILOVER`, that command would promote another node. */
export function isSameMethod(current: Recovery, running: Recovery): boolean {
  const isForced = ({ commands }: Recovery): boolean => commands.some(({ args }) => args[1] === 'FAILOVER');
  return isForced(current) === isForced(running);
}

/** Returns the failure, if any. */
async function send(servers: Servers, command: Command, password = ''): Promise<string | undefined> {
  const { at, args } = command;
  using server = new ReconnectingConnection(servers, args[0] === 'SENTINEL' ? 'sentinel' : 'node', at);
  try {
    if (args.length === 5 && args[3] === 'down-after-milliseconds') {
      // This saves the original value on the sentinel, so that it survives a kill of this process.
      await (command.isCleanup ? setDownAfter : overrideDownAfter)(server, servers.name, Number(args[4]));
    } else {
      await server.request(...args.map((arg) => (arg === nodePassword ? password : arg)));
    }
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    const redacted = password === '' ? message : message.replaceAll(password, '<password>');
    return `${formatCommand(command)} failed at ${formatAddress(at)}: ${redacted}`;
  }
}
