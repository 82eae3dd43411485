import { SendCheck } from '../../../packages/core/src/connection/send-check.ts';
import { decideAfterTimeout } from '../../../packages/core/src/engine/durable/after-timeout.ts';
import { refusalOf } from '../../../packages/core/src/engine/durable/refuse-writes.ts';
import { checkRead } from '../../../packages/core/src/engine/receiving/check-reply.ts';
import { actionsFor, outcomesOf } from '../../../packages/core/src/engine/recovery/plan.ts';
import { mayDeliverRuns } from '../../../packages/core/src/engine/short-path/receive.ts';
import { Followers } from '../../../packages/core/src/resolver/followers.ts';
import { nextDeadline, step } from '../../../packages/core/src/topology/decisions.ts';
import { isHandedOver, isHandoverPending } from '../../../packages/core/src/topology/holds/handover.ts';
import { awaitsAnnouncement } from '../../../packages/core/src/topology/holds/second-master.ts';
import { safeUntil } from '../../../packages/core/src/topology/holds/safe-until.ts';
import { admit } from '../../../packages/core/src/topology/identity/membership.ts';
import { isForeignNode } from '../../../packages/core/src/topology/identity/node-identity.ts';

/* The entry point of the bundle that `load-core.ts` loads. */

export {
  addressOf,
  applyDueHolds,
  confirmWrite,
  createClientFactory,
  createFailoverStream,
  createResolver,
} from '../../../packages/core/src/index.ts';

export const subject: {
  step: typeof step;
  nextDeadline: typeof nextDeadline;
  safeUntil: typeof safeUntil;
  admit: typeof admit;
  isForeignNode: typeof isForeignNode;
  isHandedOver: typeof isHandedOver;
  isHandoverPending: typeof isHandoverPending;
  awaitsAnnouncement: typeof awaitsAnnouncement;
  checkRead: typeof checkRead;
  mayDeliverRuns: typeof mayDeliverRuns;
  outcomesOf: typeof outcomesOf;
  actionsFor: typeof actionsFor;
  decideAfterTimeout: typeof decideAfterTimeout;
  refusalOf: typeof refusalOf;
  Followers: typeof Followers;
  SendCheck: typeof SendCheck;
} = {
  step,
  nextDeadline,
  safeUntil,
  admit,
  isForeignNode,
  isHandedOver,
  isHandoverPending,
  awaitsAnnouncement,
  checkRead,
  mayDeliverRuns,
  outcomesOf,
  actionsFor,
  decideAfterTimeout,
  refusalOf,
  Followers,
  SendCheck,
};
