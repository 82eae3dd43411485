// Makes the links of a package's README absolute while it is packed, because their targets are not in the tarball.
// `prepack` runs it with `absolute`, and `postpack` with `relative`, in the package's folder. It does nothing until the
// root package.json has a `repository`.

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, posix } from 'node:path';

const { repository } = JSON.parse(readFileSync('../../package.json', 'utf8'));
const folder = `packages/${basename(process.cwd())}`;

if (repository?.url) {
  const rewrite = { absolute, relative }[process.argv[2]];
  const site = webAddress(repository.url);
  const codeOrLink = /^```[^]*?^```|`[^`\n]*`|(?<=\]\()([^)\s]+)(?=\))/gm;
  const readme = readFileSync('README.md', 'utf8');
  writeFileSync(
    'README.md',
    readme.replaceAll(codeOrLink, (code, link) => (link ? rewrite(link, site) : code)),
  );
}

/** Accepts the HTTPS and SSH forms of a git URL. */
function webAddress(gitUrl) {
  const url = new URL(gitUrl.replace(/^git\+/, '').replace(/^git@([^:]+):/, 'ssh://$1/'));
  const origin = url.protocol.startsWith('http') ? url.origin : `https://${url.hostname}`;
  return origin + url.pathname.replace(/(\.git)?\/?$/, '');
}

function absolute(link, site) {
  if (/^(\w+:|#)/.test(link)) return link;
  const view = /\.(svg|png|gif|jpe?g)$/.test(link) ? 'raw' : 'blob';
  return `${site}/${view}/HEAD/${posix.join(folder, link)}`;
}

function relative(link, site) {
  const prefix = ['raw', 'blob'].map((view) => `${site}/${view}/HEAD/`).find((one) => link.startsWith(one));
  return prefix ? posix.relative(folder, link.slice(prefix.length)) : link;
}
