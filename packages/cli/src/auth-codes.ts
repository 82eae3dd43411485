const meanings: Readonly<Record<string, string>> = {
  WRONGPASS: 'the user or the password is wrong',
  // Before Redis 6.
  ERR: 'the password is wrong',
  NOAUTH: 'a password is needed',
  NOPERM: 'the user lacks a right',
};

/** What the code of a refusal means: `WRONGPASS` is a wrong password. */
export function describeAuthCode(code: string): string {
  const meaning = meanings[code];
  return meaning === undefined ? code : `${meaning} (${code})`;
}

/** Explains the code of a refusal in a message of core. */
export function explainAuthCode(message: string): string {
  return message.replace(
    /(?<=rejected the connection: )(WRONGPASS|NOAUTH|DENIED|ERR)(?=\.)/,
    (_, code: string) => describeAuthCode(code),
  );
}
