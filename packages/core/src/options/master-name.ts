import { connectionString } from '../address.ts';
import { invalid } from '../validate.ts';

/** Names appear in errors and metrics, which would show the password of `mymaster,password=…`. */
export function checkMasterName(name: unknown, option: string): void {
  if (typeof name === 'string' && name.includes('='))
    throw invalid(option, 'a master name', connectionString);
}
