import { internalExchange, type Batch, type Confirmation, type Exchange } from '../exchange.ts';
import { createRequest } from '../protocol/request.ts';

export interface WaitSettings {
  readonly replicas: number;
  readonly timeoutMs: number;
}

/**
 * `WAIT` covers only the replication offset of this connection's last write. That excludes a write that had blocked,
 * and writes on an earlier connection. `PUBLISH` advances the offset without changing data.
 */
const replicatedNoOp = createRequest(['PUBLISH', '__switchmaster__:wait', '']);

/** Makes the next `WAIT` cover everything that the master has run so far. */
export function advanceWaitOffset(batch: Batch, onDone: (failure: string | undefined) => void): Exchange {
  return internalExchange(replicatedNoOp, batch, (text) =>
    onDone(
      text.startsWith('-') ? `PUBLISH to __switchmaster__:wait failed: ${text.slice(1).trim()}` : undefined,
    ),
  );
}

/**
 * Inserts the fewest `WAIT` commands that cover all writes of a batch. `inTransaction` is whether a transaction is open
 * at the start of the batch.
 */
export function withWaits(
  exchanges: readonly Exchange[],
  inTransaction: boolean,
  settings: WaitSettings,
): Exchange[] {
  const result: Exchange[] = [];
  const lastEnd = exchanges.findLastIndex(endsTransaction);
  let writes: Exchange[] = [];
  let isOpen = inTransaction;
  const confirm = (): void => {
    result.push(...waitFor(writes, settings));
    writes = [];
  };
  for (const [index, exchange] of exchanges.entries()) {
    const { kind, effect, isBlocking } = exchange.sent.command;
    const staysOpen = kind === 'multi' && index > lastEnd;
    if (!isOpen && (staysOpen || isBlocking || !canPrecedeWait(exchange))) confirm();
    result.push(exchange);
    if (endsTransaction(exchange) || kind === 'multi') isOpen = kind === 'multi';
    if (effect === 'write' && !isOpen && !exchange.onReply) writes.push(exchange);
  }
  confirm();
  return result;
}

function endsTransaction({ sent: { command } }: Exchange): boolean {
  return command.kind === 'exec' || command.kind === 'discard' || command.kind === 'reset';
}

function canPrecedeWait({ sent: { command } }: Exchange): boolean {
  return !['quit', 'subscription', 'monitor', 'reset', 'client', 'invalid'].includes(command.kind);
}

function waitFor(writes: readonly Exchange[], { replicas, timeoutMs }: WaitSettings): Exchange[] {
  const batch = writes[0]?.batch;
  if (!batch) return [];
  const durable: { confirmation: Confirmation } = { confirmation: { status: 'pending' } };
  const fail = (reason: string): void => void (durable.confirmation = { status: 'failed', reason });
  for (const write of writes) write.durable = durable;
  const wait = internalExchange(
    createRequest(['WAIT', `${replicas}`, `${Math.ceil(timeoutMs)}`]),
    batch,
    (text) => {
      if (durable.confirmation.status !== 'pending') return;
      const count = Number(text.slice(1));
      if (text.startsWith('-')) fail(`WAIT failed: ${text.slice(1).trim()}`);
      else if (count >= replicas) durable.confirmation = { status: 'confirmed' };
      else fail(`${count} of ${replicas} replicas confirmed it within ${timeoutMs} ms`);
    },
  );
  const mayHaveBlocked = writes.some(({ sent }) => sent.command.isBlocking);
  return mayHaveBlocked ? [advanceWaitOffset(batch, (failure) => failure && fail(failure)), wait] : [wait];
}
