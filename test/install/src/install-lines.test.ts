import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readDoc } from './docs.ts';
import { installedBy, withInstallLines } from './install-lines.ts';
import { currentRelease, documentFiles } from './pages.ts';

const published = { published: true, version: '1.2.3' };
const unpublished = { published: false, version: '0.0.0' };

test.each([
  ['npm install @switchmaster/ioredis @switchmaster/core ioredis', '{ioredis,core}-0.0.0.tgz ioredis'],
  [
    'npm install --save-dev @switchmaster/testing',
    'npm install --save-dev "$SWITCHMASTER"/tarballs/switchmaster-testing-0.0.0.tgz',
  ],
  [
    'npm install --global switchmaster',
    'npm install --global "$SWITCHMASTER"/tarballs/switchmaster-0.0.0.tgz',
  ],
  ['npm install @switchmaster/telemetry @opentelemetry/api', 'telemetry-0.0.0.tgz @opentelemetry/api'],
])('%s uses tarballs until the packages are published', (line, expected) => {
  const before = withInstallLines(line, unpublished);
  expect(before).toContain(expected);
  expect(withInstallLines(before, published)).toBe(line);
  expect(installedBy(before)).toEqual(installedBy(line));
});

test('removes the "not published yet" note once the packages are published', () => {
  const page = 'a\n\n<!-- unpublished -->\n\nNot yet.\n\n<!-- /unpublished -->\n\nb\n';
  expect([unpublished, published].map((release) => withInstallLines(page, release))).toEqual([
    page,
    'a\n\nb\n',
  ]);
});

test.each([
  'https://example.invalid/owner/name.git',
  'git+https://example.invalid/owner/name.git',
  'git+ssh://git@example.invalid/owner/name.git',
  'git@example.invalid:owner/name.git',
])('after the release, readers clone and install from the repository %s', (repositoryUrl) => {
  const url = 'https://example.invalid/owner/name.git';
  const release = { ...published, repositoryUrl };
  const readme = withInstallLines(readDoc('README.md'), release);
  expect(readme).toContain(`\ngit clone ${url} switchmaster && cd switchmaster\nnpx `);
  expect(withInstallLines(readme, release)).toBe(readme);

  const versions = withInstallLines(readDoc('docs/reference/versions.md'), release);
  expect(versions).toContain(`\nnpm install --allow-git=root switchmaster@git+${url} ioredis\n`);
  // `check:install` must install this commit, not the remote one.
  expect(withInstallLines(versions, unpublished)).toBe(readDoc('docs/reference/versions.md'));
});

test.each(['guard', 'proxy'])(
  'the image of the %s installs from npm once the packages are published',
  (name) => {
    const file = readDoc(`docs/${name}/Containerfile`);
    const released = withInstallLines(file, published);
    expect(released).toMatch(/^FROM .*\nRUN npm install --global switchmaster$/m);
    expect(withInstallLines(released, unpublished)).toBe(file);
  },
);

/** A page after the release, on one line, so that a line break cannot hide a phrase. */
function releasedText(path: string): string {
  return withInstallLines(readFileSync(path, 'utf8'), published).replaceAll(/\s+/g, ' ');
}

test('after the release, no page for users depends on the removed instructions', () => {
  const leftovers = documentFiles()
    .filter((path) => !/CONTRIBUTING|CHANGELOG/.test(path))
    .flatMap((path) => {
      const page = releasedText(path);
      const lacksVariable = /\$SWITCHMASTER\b/.test(page) && !page.includes('`$SWITCHMASTER` is');
      return lacksVariable || /tarball|\.tgz|pack:all|the clone|the braces/.test(page) ? [path] : [];
    });
  expect(leftovers).toEqual([]);
});

test('after the release, no page says that the packages are not on npm', () => {
  const pages = documentFiles();
  expect(pages).toContainEqual(expect.stringMatching(/CONTRIBUTING\.md$/));
  const outdated = pages.filter((path) => /on npm yet|unpublished -->/.test(releasedText(path)));
  expect(outdated).toEqual([]);
});

test('the install commands in the docs are up to date (run `pnpm install-lines`)', () => {
  const isCurrent = (page: string): boolean => withInstallLines(page, currentRelease()) === page;
  expect(documentFiles().filter((path) => !isCurrent(readFileSync(path, 'utf8')))).toEqual([]);
});

// With a space in the path, npm would take the rest of a git URL for the name of a public repository.
test('every command quotes the path of the clone', () => {
  const unquoted = documentFiles().flatMap(
    (path) => readFileSync(path, 'utf8').match(/^.*(?<!["`])\$SWITCHMASTER\b.*$/gm) ?? [],
  );
  expect(unquoted).toEqual([]);
});
