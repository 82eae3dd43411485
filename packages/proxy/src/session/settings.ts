type Words = readonly string[];

/** A client's user, protocol, database and names, each as the command that sets it. */
export type Settings = ReadonlyMap<Kind, Words>;

/** In the order in which a new server gets them. */
const kinds = ['auth', 'hello', 'select', 'setname', 'setinfo lib-name', 'setinfo lib-ver'] as const;
type Kind = (typeof kinds)[number];

export const noSettings: Settings = new Map();

/** Applies a command that the server has carried out. */
export function settle(settings: Settings, words: Words): Settings {
  const [name = '', first = '', second = ''] = words.map((word) => word.toLowerCase());
  switch (name) {
    case 'auth':
    case 'select':
      return new Map([...settings, [name, words]]);
    case 'hello':
      return first === '' ? settings : new Map([...settings, ...hello(words)]);
    default:
      return new Map([...settings, [first === 'setname' ? first : (`setinfo ${second}` as Kind), words]]);
  }
}

/** The commands that restore the settings at another server. */
export function tell(settings: Settings): Words[] {
  return kinds.map((kind) => settings.get(kind)).filter((words) => words !== undefined);
}

/** `HELLO 3 AUTH user password SETNAME name` says three things. */
function hello([, protocol = '', ...options]: Words): [Kind, Words][] {
  const told: [Kind, Words][] = [['hello', ['HELLO', protocol]]];
  for (let at = 0; at < options.length; at++) {
    if (/^auth$/i.test(options[at] ?? ''))
      told.push(['auth', ['AUTH', ...options.slice(at + 1, (at += 2) + 1)]]);
    else told.push(['setname', ['CLIENT', 'SETNAME', options[++at] ?? '']]);
  }
  return told;
}
