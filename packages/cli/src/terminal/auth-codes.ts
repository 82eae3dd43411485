const meanings: Readonly<Record<string, string>> = {
  WRONGPASS: 'wrong username or password',
  // Before Redis 6.
  ERR: 'wrong password',
  NOAUTH: 'a password is required',
  NOPERM: 'the user lacks an ACL permission',
};

/** Puts an authentication error code into words. */
export function describeAuthCode(code: string): string {
  const meaning = meanings[code];
  return meaning === undefined ? code : `${meaning} (${code})`;
}

/** Explains the authentication error code in one of core's messages. */
export function explainAuthCode(message: string): string {
  return message.replace(
    /(?<=rejected the connection: )(WRONGPASS|NOAUTH|NOPERM|ERR)(?=\.)/,
    (_, code: string) => describeAuthCode(code),
  );
}
