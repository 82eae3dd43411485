export type { ClientDriver } from './client-driver.ts';
export { InjectRedis, InjectResolver, type InjectDecorator } from './decorators.ts';
export type { EventSink, OfConnection, SwitchmasterEvents } from './connection/events.ts';
export type {
  Startup,
  SwitchmasterExtras,
  SwitchmasterOptions,
  SwitchmasterConnectionOptions,
} from './options.ts';
export {
  SwitchmasterModule,
  type SwitchmasterModuleAsyncOptions,
  type SwitchmasterModuleOptions,
  type SwitchmasterOptionsFactory,
} from './module/switchmaster.module.ts';
export { SwitchmasterService } from './switchmaster.service.ts';
export { getRedisToken, getResolverToken, type RedisReference } from './tokens.ts';
