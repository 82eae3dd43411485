import type { NodeSnapshot } from './snapshot.ts';

export function cannotAppend({ info }: NodeSnapshot): boolean {
  return info.get('aof_enabled') === '1' && info.get('aof_last_write_status') === 'err';
}

/** Whether a failed snapshot blocks writes. `PING` shows that even if `INFO` or `CONFIG GET` is denied. */
export function cannotSave(node: NodeSnapshot): boolean {
  const { info, config, pingError } = node;
  const stopsOnError = config.get('stop-writes-on-bgsave-error') === 'yes' && Boolean(config.get('save'));
  const hasFailed = stopsOnError && info.get('rdb_last_bgsave_status') === 'err';
  return hasFailed || (pingError === 'MISCONF' && !cannotAppend(node));
}

/** Whether the node has an error with which a master rejects writes (`MISCONF`). */
export function hasDiskError(node: NodeSnapshot): boolean {
  return cannotAppend(node) || cannotSave(node);
}
