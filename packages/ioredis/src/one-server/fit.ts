import { exists, hasFlag } from '@ioredis/commands';
import { cursorPosition } from '@switchmaster/core/adapter';
import type { Command } from '../command.ts';
import { blockingRule } from './blocking.ts';
import type { Rule } from './rule.ts';
import { scanRule } from './scans.ts';
import { loadingRule, scriptRule } from './scripts.ts';
import { isInTransaction, isTransactionCommand, transactionRule } from './transactions.ts';

/** The names, as they were given, of commands that need no rule outside a transaction. */
const ordinary = new Set<string>();
const mostNames = 2000;

/**
 * A cursor, a transaction, a running timeout and a script belong to one server or connection. A command that depends on one of
 * them gets a {@link Rule}, which fits the command to each connection that it is written to.
 */
export function fitToServer(client: object, command: Command): void {
  if (!ordinary.has(command.name) || isInTransaction(client)) addRule(client, command);
}

function addRule(client: object, command: Command): void {
  if (Object.hasOwn(command, 'toWritable')) return;
  const name = command.name.toLowerCase();
  const makeRule = ruleFor(name);
  if (!makeRule && !isTransactionCommand(name) && ordinary.size < mostNames) ordinary.add(command.name);
  const rule = transactionRule(client, command, name) ?? makeRule?.(command);
  if (!rule) return;
  const toWritable = command.toWritable.bind(command);
  command.toWritable = (connection) => rule(connection) ?? toWritable(connection);
}

function ruleFor(name: string): ((command: Command) => Rule | undefined) | undefined {
  if (cursorPosition(name) !== undefined) return scanRule;
  if (name === 'script') return loadingRule;
  if (name.startsWith('evalsha')) return scriptRule;
  return exists(name) && hasFlag(name, 'blocking') ? blockingRule : undefined;
}
