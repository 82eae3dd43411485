import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import * as main from '../src/index.ts';

/** The values and types that a file exports by name. Types do not exist at run time, so this reads the source. */
function exportsOf(file: string): string[] {
  const source = readFileSync(new URL(`../src/${file}`, import.meta.url), 'utf8');
  const listed = [...source.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(([, list = '']) =>
    list.split(',').flatMap((specifier) => /\w+(?=\s*$)/.exec(specifier) ?? []),
  );
  const declared = source.match(/(?<=^export (?:const|class|interface|type|function|\* as) )\w+/gm) ?? [];
  return [...new Set([...listed, ...declared])].sort();
}

const names = (list: string): string[] => list.trim().split(/\s+/);

const releasedValues = names(`
  DirectWriter DurableWrites FollowingConnection MessageCounter Outlet OwnWrites PacedWrites ReadRoute
  ReplyError ResolverLease ScanCursors SwitchmasterError addressKey addressOf check checkDurable checkReads
  connectRole createClientFactory createResolver createSentinelSet createServers cursorPosition deliver
  formatAddress holdWhatIsDue isRead isResolver isSentinelSet isSwitchmasterError isWrite joinLateWriters
  leastDownAfterMs leastLag optionsFromEnv parseAddress patienceIn pauseIn reworded sameAddress sameZone
  setting settingsFromEnv stillWaiting variablesFor waitsByIntent watchedMaster weighted withPause
`);
const releasedTypes = names(`
  CallTrouble ClientFactory ClientFactoryOptions ConnectOptions ConnectionOwner ConnectionTimings
  Credentials CredentialsProvider Deployment DeploymentEnvironment DiagnosticMessages Durability
  DurableClient DurableOptions Elsewhere EnvironmentKey FailoverMessage FailoverPhases Follower
  FollowingConnectionOptions GuardEvent GuardOptions GuardReason HoldEvent HoldReason LateWriter
  LeaseOptions LossEvent MasterOptions MinorityEvent MoveReason NodeAccess NodeAddress Phase Preference
  ReadableReplica ReadsOptions ReleaseEvent ReleaseReason Replica Reply Resolver ResolverEvents
  ResolverOptions RestrictedEvent ResumeEvent RunOptions SentinelAddress SentinelEvent SentinelPause
  SentinelSet SentinelSetOptions SentinelStatus ServerConnection ServerEnvironment ServerKind ServerOptions
  Servers StaleMasterEvent SwitchEvent SwitchmasterErrorCode TopologySnapshot Waiting WatchedMaster
  Whereabouts WritingTurn
`);

describe('the public API', () => {
  // `/internal` is outside semver, so it has no snapshot.
  it.each(['index.ts', 'adapter/index.ts', 'compat.ts'])('of %s matches its snapshot', (file) => {
    expect(exportsOf(file)).toMatchSnapshot();
  });

  it('keeps every released value in the main entry', () => {
    expect(releasedValues.filter((name) => Reflect.get(main, name) === undefined)).toEqual([]);
  });

  it('keeps every released type in the main entry', () => {
    const exported = new Set([...exportsOf('index.ts'), ...exportsOf('compat.ts')]);
    expect(releasedTypes.filter((name) => !exported.has(name))).toEqual([]);
  });

  it('marks every export of compat.ts as deprecated', () => {
    const source = readFileSync(new URL('../src/compat.ts', import.meta.url), 'utf8');
    const declarations = [...source.matchAll(/(\/\*\*(?:(?!\*\/)[^])*\*\/\n)?^(export .*)/gm)];
    const unmarked = declarations.filter(([, doc]) => !doc?.includes('@deprecated'));
    expect(unmarked.map((match) => match[2])).toEqual([]);
  });
});
