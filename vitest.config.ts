import { hash } from 'node:crypto';
import { relative } from 'node:path';
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const conditions = ['@switchmaster/source', 'module', 'node', 'development|production'];

/** These tests count the open timers and sockets of their process, so they share it with no other package. */
const core = ['packages/core/test/**/*.test.ts', 'test/model/**/*.test.ts', 'test/manual/kit-fakes.test.ts'];
/** In the testing package, the tests in src/ start servers too. */
const onServers = [
  '{packages,apps,test}/*/test/**/*.test.ts',
  'test/{integration,manual}/**/*.test.ts',
  'packages/testing/src/**/*.test.ts',
];
/** Each of these files gets its own process. */
const isolated = [
  // Importing a preload hook, or calling `register()`, affects the whole process.
  'packages/ioredis/test/readme.test.ts',
  'packages/ioredis/test/register-idle.test.ts',
  'packages/node-redis/test/register.slow.test.ts',
  // Nest closes nothing if a provider fails. The resolvers that remain would connect to later servers on the same ports.
  'packages/nestjs/test/module.test.ts',
];
/** These tests of the cache run again in an application that has Keyv 5. */
const withKeyv5 = [
  'packages/cache-manager/src/keyv/*.test.ts',
  'packages/cache-manager/test/{cache-manager,contract,errors,expired-copies,layout,migration,tags,warnings}.test.ts',
  'packages/cache-manager/test/model/*.test.ts',
];
const aliasesOfKeyv5 = [
  { find: /^keyv$/, replacement: 'keyv5' },
  { find: /^cache-manager$/, replacement: 'cache-manager7' },
  { find: /^cacheable-utils3$/, replacement: 'cacheable-utils2' },
];
const units = ['{packages,apps,test}/*/src/**/*.test.ts', 'test/repository/*.test.ts'];
/** These tests only watch for new members of Node.js, and new members or releases of a peer, so only the daily workflow runs them. */
const latest = ['packages/*/{src,test}/**/*.latest.test.ts', 'test/repository/*.latest.test.ts'];

function project(
  name: string,
  include: string[],
  except: readonly string[],
  options: { testTimeout?: number } = {},
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: { name, include, exclude: [...configDefaults.exclude, ...except], ...options },
  };
}

const types: TestProjectInlineConfiguration = {
  extends: true,
  test: {
    name: 'types',
    include: [],
    typecheck: {
      enabled: true,
      only: true,
      include: ['packages/*/test/**/*.test-d.ts'],
      ignoreSourceErrors: true,
      tsconfig: 'test/support/types.tsconfig.json',
    },
  },
};

function projectsOf(mode: string): TestProjectInlineConfiguration[] {
  if (mode === 'latest') return [project('latest', latest, [])];
  const isShort = mode === 'short';
  const skipped = isShort ? [...latest, '**/*.slow.test.ts'] : latest;
  return [
    project('core', core, skipped),
    project('servers', onServers, [...core, ...isolated, ...skipped]),
    { extends: true, test: { name: 'isolated', include: isolated, exclude: skipped, isolate: true } },
    { ...project('keyv-5', withKeyv5, skipped), resolve: { alias: aliasesOfKeyv5 } },
    // These tests wait for no election, so one that hangs can fail sooner.
    project('units', units, [...onServers, ...skipped], { testTimeout: 15_000 }),
    // `pnpm typecheck` checks these files too.
    ...(isShort ? [] : [types]),
  ];
}

/** Vitest ignores this flag when there is a custom sequencer. */
const shufflesFiles = process.argv.some((argument) =>
  /^--sequence\.shuffle(\.files)?(=true)?$/.test(argument),
);

/** The projects inherit `maxWorkers` from this file, and their value would override the flag. */
const hasWorkersFlag = process.argv.some((argument) => /^--max-?workers\b/i.test(argument));

/** Keeps the files of a project together, so that they share worker processes, also in a shuffled run. */
class ProjectSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const ordered = shufflesFiles ? this.#shuffle(files) : suitesFirst(await super.sort(files));
    return ordered.toSorted((a, b) => a.project.name.localeCompare(b.project.name));
  }

  #shuffle(files: TestSpecification[]): TestSpecification[] {
    const { root, sequence } = this.ctx.config;
    const seed = (sequence.seed as number | undefined) ?? Date.now();
    this.ctx.logger.log(`Shuffled the files with --sequence.seed=${seed}`);
    const rankOf = ({ moduleId }: TestSpecification): string =>
      hash('sha1', `${seed} ${relative(root, moduleId)}`);
    return files.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b)));
  }
}

/** Vitest runs the largest files first. Files that call a suite are small but slow, so start them before those. */
function suitesFirst(files: TestSpecification[]): TestSpecification[] {
  const rankOf = ({ moduleId }: TestSpecification): number =>
    /\/test\/(conformance|differential|parity)/.test(moduleId) ? 0 : 1;
  return files.toSorted((a, b) => rankOf(a) - rankOf(b));
}

export default defineConfig(({ mode }) => ({
  // Tests read sibling packages from their sources: nothing has to be built first.
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    projects: projectsOf(mode),
    sequence: { sequencer: ProjectSequencer },
    globalSetup: 'test/support/bundle-folder.ts',
    setupFiles: ['test/support/stall-retries.ts', 'test/support/restore-globals.ts'],
    // Reuse a worker for many files: reloading the clients and Nest for each file takes longer than most tests.
    isolate: false,
    // Most code runs too briefly in a test to repay the CPU time that V8 spends on inlining it.
    execArgv: ['--no-turbo-inlining'],
    // More workers than cores, because tests mostly wait for Sentinel elections.
    ...(!hasWorkersFlag && { maxWorkers: 5 }),
    // Elections on real servers are slow, especially on a busy machine. A passing test never waits this long.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    teardownTimeout: 20_000,
  },
}));
