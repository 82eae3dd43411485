import type { ClientDriver } from './client-driver.ts';
import type { SwitchmasterConnectionOptions } from './options.ts';

/** @deprecated Use {@link ClientDriver}. */
export type ClientRecipe<Client extends object = object> = ClientDriver<Client>;

/** @deprecated Use {@link SwitchmasterConnectionOptions}. */
export type SwitchmasterOptionsAnywhere = SwitchmasterConnectionOptions;
