// Prints what `pnpm pack:all` has written. Windows has no `ls`.

import { readdirSync } from 'node:fs';

for (const name of readdirSync('tarballs')) {
  if (name.endsWith('.tgz')) process.stdout.write(`tarballs/${name}\n`);
}
