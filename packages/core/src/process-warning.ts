/** Applications filter by these codes, so they must not change. docs/reference/troubleshooting.md describes each. */
export type WarningCode =
  | 'SWITCHMASTER_CACHE_COMMAND_REJECTED'
  | 'SWITCHMASTER_CACHE_MAY_BE_STALE'
  | 'SWITCHMASTER_CACHE_NAMESPACE_UNSET'
  | 'SWITCHMASTER_CACHE_STORE_LEAK'
  | 'SWITCHMASTER_CACHE_UNAVAILABLE'
  | 'SWITCHMASTER_EVENTS_DENIED'
  | 'SWITCHMASTER_PASSWORD_UNASKED'
  | 'SWITCHMASTER_SETTING_IGNORED'
  | 'SWITCHMASTER_UNSUPPORTED_VERSION'
  | 'SWITCHMASTER_WAITING';

/** Emits a process warning named `SwitchmasterWarning`. */
export function warn(code: WarningCode, message: string): void {
  process.emitWarning(message, { type: 'SwitchmasterWarning', code });
}
