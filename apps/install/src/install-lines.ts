/** `$SWITCHMASTER` is the clone. */
const tarball = /\$SWITCHMASTER\/tarballs\/switchmaster(?:-(\{[\w,-]+\}|[a-z-]+?))?-\d\S*\.tgz/;
const command = /^npm install.*(?: @switchmaster\/| switchmaster$| \$SWITCHMASTER\/tarballs).*$/gm;
const note = /<!-- unpublished -->[^]*?<!-- \/unpublished -->\n+/g;

export interface Release {
  readonly published: boolean;
  readonly version: string;
}

/**
 * Rewrites the install lines of a page. They name the registry's packages after the release, and tarballs before it.
 */
export function withInstallLines(page: string, { published, version }: Release): string {
  return (published ? page.replaceAll(note, '') : page).replaceAll(command, (line) => {
    const words = installedBy(line);
    return `npm install ${published ? words.join(' ') : fromTarballs(words, version)}`;
  });
}

/** The flags and packages of an install line. A tarball becomes the name of its package. */
export function installedBy(line: string): string[] {
  const words = line.split(' ').slice(2);
  return words.flatMap((word) => {
    const [found, names] = tarball.exec(word) ?? [];
    if (found === undefined) return [word];
    return names?.match(/[\w-]+/g)?.map((name) => `@switchmaster/${name}`) ?? ['switchmaster'];
  });
}

function fromTarballs(words: readonly string[], version: string): string {
  const isOurs = (word: string): boolean => /^(@switchmaster\/.*|switchmaster)$/.test(word);
  const names = words.filter(isOurs).map((word) => word.replace(/^@?switchmaster\/?/, ''));
  const which = names.length > 1 ? `-{${names.join(',')}}` : names.map((name) => name && `-${name}`).join('');
  const [flags, others] = [true, false].map((isFlag) =>
    words.filter((word) => word.startsWith('-') === isFlag && !isOurs(word)),
  );
  return [
    ...(flags ?? []),
    `$SWITCHMASTER/tarballs/switchmaster${which}-${version}.tgz`,
    ...(others ?? []),
  ].join(' ');
}
