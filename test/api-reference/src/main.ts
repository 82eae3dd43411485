// Writes the API reference to docs/api. Exits with 1 if a public export has no JSDoc.

import { join } from 'node:path';
import { publicEntries, readReference, root } from './reference.ts';

const reference = await readReference(publicEntries());
await reference.writeHtml(join(root, 'docs/api'));
process.stdout.write('Wrote docs/api/index.html\n');
for (const name of reference.undocumented) process.stderr.write(`Missing JSDoc: ${name}\n`);
if (reference.undocumented.length > 0) process.exitCode = 1;
