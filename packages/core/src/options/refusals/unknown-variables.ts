// The variables that have our prefix, but that nothing reads.

import { SwitchmasterError } from '../../errors.ts';
import { isOwnVariable, type Environment } from '../variables.ts';
import { foreignVariablesIn, variablesIn } from './foreign-variables.ts';
import { refusal } from './refuse.ts';

/** The CLI, the preload hooks, the test kit and the repository's tests read these. */
const readElsewhere = /^SWITCHMASTER_(CONFIG|REGISTER|SANDBOX|TESTS|SEEDS|FIGURES|RUNTIME)$/;
const passwordOrTlsWord =
  /^(.*PASS(WORD|WD|PHRASE)S?|PASS|PWD|AUTH|SECRET|CREDENTIALS?|.*(TLS|SSL)|CA|(CA)?CERT.*|SERVERNAME)$/i;

export function unknownVariablesIn(env: Environment): string[] {
  return variablesIn(env)
    .filter(([name]) => name.startsWith('SWITCHMASTER_') && !isOwnVariable(name) && !readElsewhere.test(name))
    .filter(([name, text]) => !isServiceVariable(name, text) && !isLinkVariable(name, env))
    .map(([name]) => name);
}

/** Other unknown variables only cause a warning, because an image may set one such as `SWITCHMASTER_VERSION`. */
export function refuseUnknownVariables(env: Environment): void {
  // A switch such as `SWITCHMASTER_TLS` is refused only if it disagrees with what is applied.
  const switches = foreignVariablesIn(env).filter(({ topic }) => topic === 'tls');
  const names = unknownVariablesIn(env).filter(
    (name) => concernsPasswordOrTls(name) && !switches.some((one) => one.name === name),
  );
  const fix =
    'There is no such variable. Set SWITCHMASTER_NODE_PASSWORD, _PASSWORD_FILE, _TLS, _CA, _CERT, _KEY or _SERVERNAME instead, and the same with SENTINEL for the sentinels.';
  if (names.length > 0) throw new SwitchmasterError('INVALID_OPTION', refusal(names, fix));
}

function concernsPasswordOrTls(name: string): boolean {
  return name.split('_').some((word) => passwordOrTlsWord.test(word)) || /_KEY(_?FILE|_PATH)?$/i.test(name);
}

/** Kubernetes sets these for each Service, such as switchmaster-proxy. Its `_PORT` is a URL, unlike that of a user. */
function isServiceVariable(name: string, text: string): boolean {
  return (
    /_(SERVICE_(HOST|PORT(_\w+)?)|PORT_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)$/.test(name) ||
    (name.endsWith('_PORT') && /^(tcp|udp|sctp):\/\//.test(text))
  );
}

/** A Docker link to a container such as switchmaster-proxy has a `_NAME` that is a path, and copies its variables to `_ENV_*`. */
function isLinkVariable(name: string, env: Environment): boolean {
  const alias = /^(\w+?)_(ENV_|NAME$)/.exec(name)?.[1];
  return alias !== undefined && String(env[`${alias}_NAME`]).startsWith('/');
}
