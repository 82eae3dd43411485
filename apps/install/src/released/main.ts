// `pnpm check:released [filter…]` checks the tarballs against the frozen material in `apps/install/released`, and with the
// lowest and newest version of each peer dependency. Run `pnpm pack:all` first.

import { Checks } from '../checks.ts';
import { checkFrozen } from './frozen.ts';
import { expectPeers } from './peers.ts';

const checks = new Checks(process.argv.slice(2));
await checkFrozen(checks);
for (const end of ['lowest', 'newest'] as const) await checks.run(`${end} peers`, () => expectPeers(end));
checks.assertFiltersMatched();
