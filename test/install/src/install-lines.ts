/** Matches a tarball path. `$SWITCHMASTER` is the path of the user's clone. */
const tarball = /"\$SWITCHMASTER"\/tarballs\/switchmaster(?:-(\{[\w,-]+\}|[a-z-]+?))?-\d\S*\.tgz/;
const command = /^npm install.*(?: @switchmaster\/| switchmaster$| "\$SWITCHMASTER"\/tarballs).*$/gm;
const cloneLine = /^(?:git clone .*\n)?(?=npx .* demo .*\nnpx .* example )/m;
const npmGitUrl = /(?<=^npm install .* switchmaster@git\+)\S+/m;
const unpublishedNote = /<!-- unpublished -->[^]*?<!-- \/unpublished -->\n+/g;

/** The parts of a Containerfile that differ before and after the first release. */
const containerParts: readonly (readonly [tarballs: string, registry: string])[] = [
  ['# In a clone, after "npx --yes pnpm@12 pack:all":\n', '# To build and run the image:\n'],
  ['/Containerfile tarballs\n', '/Containerfile .\n'],
  [
    'COPY switchmaster-[0-9]*.tgz /opt/\nRUN npm install --global /opt/switchmaster-*.tgz\n',
    'RUN npm install --global switchmaster\n',
  ],
];

export interface Release {
  readonly published: boolean;
  readonly version: string;
  /** `repository.url` of the root package.json. */
  readonly repositoryUrl?: string | undefined;
}

/**
 * Rewrites the install commands of a page or a Containerfile to use tarballs before the first release, and the npm registry after it.
 */
export function withInstallLines(page: string, { published, version, repositoryUrl }: Release): string {
  let text = published ? page.replaceAll(unpublishedNote, '') : page;
  for (const [tarballs, registry] of containerParts)
    text = published ? text.replace(tarballs, registry) : text.replace(registry, tarballs);
  return withRepository(text, published ? repositoryUrl : undefined).replaceAll(command, (line) => {
    const args = installedBy(line);
    return `npm install ${published ? args.join(' ') : fromTarballs(args, version)}`;
  });
}

/** Writes the README's `git clone` line, and the URL from which npm installs. Without a URL, the reader has a clone already. */
function withRepository(page: string, gitUrl: string | undefined): string {
  // A reader may have no SSH key.
  const url = gitUrl
    ?.replace(/^git\+/, '')
    .replace(/^(?:ssh:\/\/git@|git:\/\/|git@)([^:/]+)[:/]/, 'https://$1/');
  return page
    .replace(cloneLine, url ? `git clone ${url} switchmaster && cd switchmaster\n` : '')
    .replace(npmGitUrl, url ?? 'file://"$SWITCHMASTER"');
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
    `"$SWITCHMASTER"/tarballs/switchmaster${suffix}-${version}.tgz`,
    ...(others ?? []),
  ].join(' ');
}
