export { Pod, PodNetwork, type PodOptions } from './pod-network.ts';
export { enterSandbox } from './sandbox.ts';
export { RedisStatefulSet } from './stateful-set.ts';
