import type { MoveReason } from '@switchmaster/core';
import { clock } from '../time.ts';
import type { Node } from './node.ts';
import type { World } from './world.ts';

export type Phase = (world: World) => Promise<void> | void;

const announcementMs = 1100;

function together(...phases: readonly Phase[]): Phase {
  return async (world) => {
    for (const phase of phases) {
      // A phase may not yield to the client unless it has to wait for a server.
      const result = phase(world);
      if (result) await result;
    }
  };
}

const warn: Phase = (world) => world.warn();
const hold: Phase = (world) => world.hold();
const release: Phase = ({ resolver }) => resolver.release();
const promote: Phase = together((world) => world.promote('all'), awaitAnnouncement);
const promoteLagging: Phase = together((world) => world.promote('confirmed'), awaitAnnouncement);
const lose: Phase = (world) => world.lose();
const drop: Phase = together(({ master }) => master.resetConnections(), lose);

/** Lets a second pass between the promotion and the move, if the schedule's gap is long enough. */
function awaitAnnouncement({ options, resolver }: World): void {
  if (options.awaitsAnnouncement && resolver.isHeld) clock.after(announcementMs, () => {});
}

function reasonOfMove({ options }: World): MoveReason {
  return options.awaitsAnnouncement ? 'announcement' : 'promotion';
}

function move(lossless: boolean): Phase {
  return (world) => {
    const at = performance.timeOrigin + clock.now;
    const promotedAt = world.options.awaitsAnnouncement ? at - announcementMs : at;
    const phases = { selectedAt: promotedAt - 100, heldAt: promotedAt - 50, promotedAt, movedAt: at };
    world.announce({ reason: reasonOfMove(world), phases, lossless });
  };
}

const moveAfterOutage: Phase = (world) => {
  const at = performance.timeOrigin + clock.now;
  world.announce({
    reason: reasonOfMove(world),
    phases: { downAt: at - 1000, movedAt: at },
    lossless: false,
  });
};

const moveAfterDemotion: Phase = (world) => {
  const at = performance.timeOrigin + clock.now;
  world.resolver.hold('demoted');
  world.announce({ reason: 'demotion', phases: { heldAt: at, movedAt: at }, lossless: false });
};

/** The sentinels give up a promotion, and traffic returns to the former master. */
const undo: Phase = (world) => {
  const { master } = world;
  const { former = master } = master;
  world.replace(former, master.inherited);
  world.lose();
  const phases = { movedAt: performance.timeOrigin + clock.now };
  world.announce({ reason: 'undone', phases, lossless: false });
};

const demote: Phase = (world) => {
  const old = world.master;
  old.state = 'demoted';
  world.promote('all');
  return old.apply({ kind: 'demote' });
};

function fail(state: Node['state']): Phase {
  return (world) => {
    world.master.state = state;
    if (state === 'crashed') world.master.resetConnections();
    else world.master.interruptConnections('lost');
    world.lose();
    world.resolver.publish();
  };
}

/** The process is stopped while a whole failover passes. It then reads replies before the sentinels' events. */
const stall: Phase = (world) => {
  world.stalledAt = clock.now;
  clock.now += 200;
};
const endStall: Phase = (world) => void (world.stalledAt = undefined);

const slowReplies: Phase = ({ master }) => {
  for (const connection of master.connections) {
    connection.isSlow = true;
    clock.after(300, () => (connection.isSlow = false));
  }
};

const pause: Phase = ({ master }) => {
  master.isPaused = true;
  clock.after(800, () => (master.isPaused = false));
};

/** Lets this much time pass before the next phase, if the schedule's gap is long enough. */
function allow(durationMs: number): Phase {
  return () => void clock.after(durationMs, () => {});
}

const helloToOldMaster: Phase = ({ master }) => master.former?.receiveHello();

function setPaused(isPaused: boolean): Phase {
  return ({ master }) => void (master.isPaused = isPaused);
}

function refuse(refusal: Node['refusal']): Phase {
  return ({ master }) => void (master.refusal = refusal);
}

function configure(setting: string): Phase {
  return ({ master }) => master.run(`CONFIG SET ${setting}`);
}

function lackReplicas(isLacking: boolean): Phase {
  return together(
    configure(`min-replicas-to-write ${isLacking ? 2 : 0}`),
    ({ resolver }) => void (resolver.lacksReplicas = isLacking),
  );
}

function setAcks(hasAcks: boolean): Phase {
  return (world) => void (world.hasAcks = hasAcks);
}

function loadReplica(refusal: Node['refusal']): Phase {
  return ({ replica }) => void (replica && (replica.refusal = refusal));
}

/** Each fault is a list of phases. A schedule says how many steps pass before each phase. */
export const faults: Readonly<Record<string, readonly Phase[]>> = {
  abort: [hold, release],
  planned: [hold, promote, move(true)],
  sudden: [together(hold, promote, move(true))],
  stalled: [together(stall, promote), together(hold, move(true), endStall)],
  switchover: [hold, demote, move(true)],
  killed: [hold, together(drop, promote), move(true)],
  lagging: [hold, promoteLagging, together(lose, move(false))],
  announced: [warn, hold, promote, move(true)],
  announcedLagging: [warn, hold, promoteLagging, together(lose, move(false))],
  announcedAbort: [warn, hold, release],
  longHold: [warn, hold, together(promote, allow(announcementMs)), helloToOldMaster, move(true)],
  stalledLongHold: [
    together(stall, promote),
    together(hold, endStall, allow(announcementMs)),
    helloToOldMaster,
    move(true),
  ],
  stalledHello: [together(stall, promote), together(helloToOldMaster, hold, move(true), endStall)],
  slowNewMaster: [hold, together(promote, setPaused(true), move(true), allow(2500)), setPaused(false)],
  falseAlarm: [warn],
  undone: [together(hold, promote, move(true)), undo],
  fewReplicas: [
    together(hold, promote, lackReplicas(true), move(true)),
    together(lackReplicas(false), release),
  ],
  demoted: [demote, together(lose, moveAfterDemotion)],
  drop: [drop],
  dropInHold: [hold, drop, release],
  crash: [fail('crashed'), together(promoteLagging, moveAfterOutage)],
  luckyCrash: [fail('crashed'), together(promote, moveAfterOutage)],
  hang: [fail('hung'), together(promoteLagging, moveAfterOutage)],
  longHang: [fail('hung'), allow(300), allow(1000), together(promoteLagging, moveAfterOutage)],
  slowReplies: [slowReplies],
  paused: [pause],
  oom: [configure('maxmemory 1'), configure('maxmemory 0')],
  noReplicas: [configure('min-replicas-to-write 2'), configure('min-replicas-to-write 0')],
  shortage: [together(setAcks(false), allow(1200)), setAcks(true)],
  lastingShortage: [setAcks(false)],
  busy: [refuse('BUSY'), refuse(undefined)],
  loading: [together(drop, refuse('LOADING')), refuse(undefined)],
  dropReplica: [({ replica }) => replica?.resetConnections()],
  loadingReplica: [loadReplica('LOADING'), loadReplica(undefined)],
  message: [({ master, step }) => master.run(`PUBLISH a news${step}`)],
  item: [({ master }) => master.run('RPUSH empty fed')],
};

export function phaseCount(names: readonly string[]): number {
  return names.reduce((count, name) => count + (faults[name]?.length ?? 0), 0);
}
