import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** Heap and external memory in use after a garbage collection, in bytes. */
export function heapUsed(): number {
  collectGarbage();
  const { heapUsed: used, external } = process.memoryUsage();
  return used + external;
}
