import { acquireLock } from '../../servers/switchover-lock.ts';
import { queryRole } from '../../servers/role.ts';
import type { SwitchoverContext } from './context.ts';

export async function lockMaster({ master, plan }: SwitchoverContext): Promise<string> {
  const detail = (await acquireLock(master))
    ? `no other switchover is running on ${master.label}`
    : `${master.label} denied the lock, so another switchover would not be detected`;
  if ((await queryRole(master)).kind === 'master') return detail;
  throw new Error(`${master.label} is no longer the master of ${plan.name}`);
}
