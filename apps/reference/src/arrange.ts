import { Comment, CommentTag, type DeclarationReflection, type ProjectReflection } from 'typedoc';
import { mainExports, moduleSummaries } from './modules.ts';

export const groupOrder: string[] = ['Start here', 'Functions', 'Classes', '*'];

/** Removes deprecated names, describes the modules and groups the main exports. Call it before TypeDoc sorts. */
export function arrange(project: ProjectReflection): void {
  for (const reflection of Object.values(project.reflections)) {
    if (reflection.isDeclaration() && isDeprecated(reflection)) project.removeReflection(reflection);
  }
  for (const entry of project.children ?? []) {
    const text = moduleSummaries.get(entry.name);
    if (text !== undefined) entry.comment = new Comment([{ kind: 'text', text }]);
    for (const child of entry.children ?? [])
      if (mainExports.has(child.name)) addToGroup(child, 'Start here');
  }
}

function isDeprecated({ comment, signatures = [] }: DeclarationReflection): boolean {
  const isMarked = (one: Comment | undefined): boolean => one?.getTag('@deprecated') !== undefined;
  return isMarked(comment) || (signatures.length > 0 && signatures.every((one) => isMarked(one.comment)));
}

function addToGroup(declaration: DeclarationReflection, text: string): void {
  declaration.comment ??= new Comment();
  declaration.comment.blockTags.push(new CommentTag('@group', [{ kind: 'text', text }]));
}
