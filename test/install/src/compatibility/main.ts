// `pnpm check:compatibility [--except] [filter…]` checks the tarballs in programs, with the lowest and newest version of
// each peer dependency, in test runners, and with `declaration: true`. Run `pnpm pack:all` first.

import { Checks } from '../checks.ts';
import { expectDeclarations } from './declarations.ts';
import { expectPeers } from './peers.ts';
import { checkPrograms } from './programs.ts';
import { expectTestRunners } from './test-runners.ts';

const checks = new Checks(process.argv.slice(2));
await checkPrograms(checks);
for (const end of ['lowest', 'newest'] as const) await checks.run(`${end} peers`, () => expectPeers(end));
await checks.run('test runners', expectTestRunners);
await checks.run('declarations', expectDeclarations);
checks.assertFiltersMatched();
