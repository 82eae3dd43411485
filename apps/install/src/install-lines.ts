/** Matches a tarball path. `$SWITCHMASTER` is the path of the user's clone. */
const tarball = /\$SWITCHMASTER\/tarballs\/switchmaster(?:-(\{[\w,-]+\}|[a-z-]+?))?-\d\S*\.tgz/;
const command = /^npm install.*(?: @switchmaster\/| switchmaster$| \$SWITCHMASTER\/tarballs).*$/gm;
const unpublishedNote = /<!-- unpublished -->[^]*?<!-- \/unpublished -->\n+/g;

export interface Release {
  readonly published: boolean;
  readonly version: string;
}

/**
 * Rewrites a page's install commands to use tarballs before the first release, and the npm registry after it.
 */
export function withInstallLines(page: string, { published, version }: Release): string {
  return (published ? page.replaceAll(unpublishedNote, '') : page).replaceAll(command, (line) => {
    const args = installedBy(line);
    return `npm install ${published ? args.join(' ') : fromTarballs(args, version)}`;
  });
}

/** The arguments of an install command, with tarball paths replaced by package names. */
export function installedBy(line: string): string[] {
  const args = line.split(' ').slice(2);
  return args.flatMap((arg) => {
    const [found, names] = tarball.exec(arg) ?? [];
    if (found === undefined) return [arg];
    return names?.match(/[\w-]+/g)?.map((name) => `@switchmaster/${name}`) ?? ['switchmaster'];
  });
}

function fromTarballs(args: readonly string[], version: string): string {
  const isOurs = (arg: string): boolean => /^(@switchmaster\/.*|switchmaster)$/.test(arg);
  const names = args.filter(isOurs).map((arg) => arg.replace(/^@?switchmaster\/?/, ''));
  const suffix =
    names.length > 1 ? `-{${names.join(',')}}` : names.map((name) => name && `-${name}`).join('');
  const [flags, others] = [true, false].map((isFlag) =>
    args.filter((arg) => arg.startsWith('-') === isFlag && !isOurs(arg)),
  );
  return [
    ...(flags ?? []),
    `$SWITCHMASTER/tarballs/switchmaster${suffix}-${version}.tgz`,
    ...(others ?? []),
  ].join(' ');
}
