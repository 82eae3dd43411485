// Programs that use the exported types in annotations, and a registry that is not prom-client's.
import { Registry } from '@prometheus-io/client';
import { createStore, type Keyv } from '@switchmaster/cache-manager';
import { createResolver, type ConnectAttempt, type ConnectRole, type HoldOptions } from '@switchmaster/core';
import { registerMetrics } from '@switchmaster/telemetry/prometheus';

const hold: HoldOptions = { timeoutMs: 2000, leadMs: 20 };
const resolver = createResolver({ name: 'mymaster', sentinels: ['s1:26379'], hold });

export const roles: ConnectRole[] = ['master', 'replica'];
export const attempt: ConnectAttempt = { timeoutMs: 1000, onWaiting: (reason) => console.log(reason.code) };
export const keyv: Keyv = createStore({ resolver });
export const stop: () => void = registerMetrics(resolver, new Registry());
