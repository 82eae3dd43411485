import type { NodeAddress } from '../address.ts';
import type { SentinelViews } from '../judgement/consensus.ts';
import type { GuardEvent } from '../judgement/guard-event.ts';
import type { Endpoint } from '../wire/dial.ts';
import type { Command } from '../wire/refusal.ts';
import type { Reply } from '../wire/resp/reply.ts';
import type { GuardSettings } from './options.ts';

/** What a guard needs of the resolver. */
export interface GuardContext {
  readonly name: string;
  readonly settings: GuardSettings;
  /** The sentinels as they are known now. */
  sentinels(): SentinelViews;
  /** Sends commands to a sentinel that is connected. */
  request(sentinel: string, commands: readonly Command[]): Promise<Reply[]>;
  endpoint(address: NodeAddress): Endpoint;
  tell(event: GuardEvent): void;
  fail(error: unknown): void;
}
