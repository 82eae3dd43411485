import { outcomesOf } from '../../../src/engine/recovery/plan.ts';
import { Followers } from '../../../src/resolver/followers.ts';
import { nextDeadline, step } from '../../../src/topology/decisions.ts';
import { isHandedOver, isHandoverPending } from '../../../src/topology/holds/handover.ts';
import { awaitsAnnouncement } from '../../../src/topology/holds/hold-causes.ts';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import { admit } from '../../../src/topology/identity/membership.ts';
import { isForeignNode } from '../../../src/topology/identity/node-identity.ts';

/* The entry point of the bundle that `load-core.ts` loads. */

export {
  addressOf,
  applyDueHolds,
  confirmWrite,
  createClientFactory,
  createFailoverStream,
  createResolver,
} from '../../../src/index.ts';

export const subject: {
  step: typeof step;
  nextDeadline: typeof nextDeadline;
  safeUntil: typeof safeUntil;
  admit: typeof admit;
  isForeignNode: typeof isForeignNode;
  isHandedOver: typeof isHandedOver;
  isHandoverPending: typeof isHandoverPending;
  awaitsAnnouncement: typeof awaitsAnnouncement;
  outcomesOf: typeof outcomesOf;
  Followers: typeof Followers;
} = {
  step,
  nextDeadline,
  safeUntil,
  admit,
  isForeignNode,
  isHandedOver,
  isHandoverPending,
  awaitsAnnouncement,
  outcomesOf,
  Followers,
};
