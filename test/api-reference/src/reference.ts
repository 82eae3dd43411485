import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  Application,
  Converter,
  type DeclarationReflection,
  ReflectionKind,
  TSConfigReader,
  type Context,
  type ProjectReflection,
} from 'typedoc';
import { arrange, groupOrder, orderMainExports } from './arrange.ts';

export const root: string = resolve(import.meta.dirname, '../../..');

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, { readonly '@switchmaster/source'?: string }>>;
}

/** The import specifier of each public entry point, by source file. */
export function publicEntries(): Map<string, string> {
  const entries = readdirSync(join(root, 'packages')).flatMap((folder) => {
    const base = join(root, 'packages', folder);
    const { name, exports = {} } = JSON.parse(readFileSync(join(base, 'package.json'), 'utf8')) as Manifest;
    return Object.entries(exports).flatMap(([subpath, { '@switchmaster/source': source }]) =>
      source && !subpath.startsWith('./internal')
        ? [[join(base, source), name + subpath.slice(1)] as const]
        : [],
    );
  });
  return new Map(entries);
}

export interface Reference {
  /** The exports without JSDoc, as `specifier: name`, and the entry points without a description. */
  readonly undocumented: readonly string[];
  /** The names on the page of each entry point, in their order. */
  readonly pages: ReadonlyMap<string, readonly string[]>;
  writeHtml(folder: string): Promise<void>;
}

/** Reads the exports and the JSDoc of the entry points with TypeDoc. */
export async function readReference(entries: ReadonlyMap<string, string>): Promise<Reference> {
  const app = await Application.bootstrap(
    {
      name: 'switchmaster',
      entryPoints: [...entries.keys()],
      alwaysCreateEntryPointModule: true,
      tsconfig: join(import.meta.dirname, '../tsconfig.entries.json'),
      readme: 'none',
      groupOrder,
      useFirstParagraphOfCommentAsSummary: true,
      excludeExternals: true,
      disableSources: true,
      // `pnpm typecheck` does this, with the project's own compiler.
      skipErrorChecking: true,
      logLevel: 'Error',
    },
    [new TSConfigReader()],
  );
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context: Context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const file = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getSourceFile().fileName;
    reflection.name = entries.get(file ?? '') ?? reflection.name;
  });
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }: Context) => arrange(project), -1000);
  const project = await app.convert();
  if (!project) throw new Error('TypeDoc could not read the entry points.');
  orderMainExports(project);
  return {
    undocumented: findUndocumented(project),
    pages: new Map((project.children ?? []).map((entry) => [entry.name, listedNames(entry)])),
    writeHtml: (folder) => app.generateDocs(project, folder),
  };
}

function findUndocumented(project: ProjectReflection): string[] {
  return (project.children ?? []).flatMap((entry) => [
    ...(entry.hasComment() ? [] : [entry.name]),
    ...(entry.children ?? [])
      .filter((child) => !isDocumented(child))
      .map(({ name }) => `${entry.name}: ${name}`),
  ]);
}

function listedNames({ groups = [] }: DeclarationReflection): string[] {
  return groups.flatMap(({ children }) => children.map(({ name }) => name));
}

function isDocumented(declaration: DeclarationReflection): boolean {
  // A re-export is checked where it is declared.
  if (declaration.kindOf(ReflectionKind.Reference)) return true;
  return [declaration, ...(declaration.signatures ?? [])].some((part) => part.hasComment());
}
