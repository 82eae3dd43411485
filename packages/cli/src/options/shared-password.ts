import { usesTls, type Settings } from './settings.ts';
import { hasLogin, urlIn } from './url.ts';

/**
 * The passwords that `-a` or `REDISCLI_AUTH` supply, with the lowest precedence. A password in the URL overrides them. If
 * only the nodes use TLS, the sentinels get none, because it would travel in plain text.
 */
export function sharedPassword({ auth, url, sentinels, node, sentinel }: Settings): Settings {
  if (auth === undefined || hasLogin(url)) return {};
  const hasSentinelTls = usesTls(sentinel) || /^\s*(redis|valkey)s/i.test(urlIn(url ?? sentinels) ?? '');
  const isExposed = usesTls(node) && !hasSentinelTls;
  return { node: { password: auth }, sentinel: isExposed ? {} : { password: auth } };
}
