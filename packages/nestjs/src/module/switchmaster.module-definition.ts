import {
  ConfigurableModuleBuilder,
  type ConfigurableModuleCls,
  type ConfigurableModuleHost,
  type DynamicModule,
} from '@nestjs/common';
import type { NamedConnection } from '../connection/named-connection.ts';
import type { Connections } from '../connection/connections.ts';
import type { SwitchmasterConnectionOptions } from '../options.ts';
import { SwitchmasterCoreModule } from './switchmaster-core.module.ts';
import { connectionsToken, defaultConnectionName, getConnectionToken } from '../tokens.ts';

interface Extras {
  connectionName?: string | undefined;
}

type Method = 'forRoot';
type FactoryMethod = 'createSwitchmasterOptions';

const host: ConfigurableModuleHost<SwitchmasterConnectionOptions, Method, FactoryMethod, Extras> =
  new ConfigurableModuleBuilder<SwitchmasterConnectionOptions>({ moduleName: 'Switchmaster' })
    .setClassMethodName<Method>('forRoot')
    .setFactoryMethodName<FactoryMethod>('createSwitchmasterOptions')
    .setExtras<Extras>({ connectionName: defaultConnectionName }, withConnection)
    .build();

/** The base class of the global module that creates a {@link NamedConnection} from static or asynchronous options. */
export const ConnectionModuleClass: ConfigurableModuleCls<
  SwitchmasterConnectionOptions,
  Method,
  FactoryMethod,
  Extras
> = host.ConfigurableModuleClass;

function withConnection(
  definition: DynamicModule,
  { connectionName = defaultConnectionName }: Extras,
): DynamicModule {
  const connection = {
    provide: getConnectionToken(connectionName),
    inject: [connectionsToken, host.MODULE_OPTIONS_TOKEN],
    useFactory: (
      connections: Connections,
      options: SwitchmasterConnectionOptions,
    ): Promise<NamedConnection> => connections.closeOnFailure(() => connections.add(connectionName, options)),
  };
  return {
    ...definition,
    global: true,
    imports: [...(definition.imports ?? []), SwitchmasterCoreModule],
    providers: [...(definition.providers ?? []), connection],
    exports: [connection.provide],
  };
}
