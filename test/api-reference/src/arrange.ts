import { Comment, CommentTag, type DeclarationReflection, type ProjectReflection } from 'typedoc';
import { mainExports, moduleSummaries } from './modules.ts';

const mainGroup = 'Start here';

export const groupOrder: string[] = [mainGroup, 'Functions', 'Classes', '*'];

/** Describes the modules and groups the main exports. Call it before TypeDoc sorts. */
export function arrange(project: ProjectReflection): void {
  for (const entry of project.children ?? []) {
    const text = moduleSummaries.get(entry.name);
    if (text !== undefined) entry.comment = new Comment([{ kind: 'text', text }]);
    for (const child of entry.children ?? [])
      if (mainExports.includes(child.name)) addToGroup(child, mainGroup);
  }
}

/** Lists the main exports in the order of {@link mainExports}. Call it after TypeDoc has sorted. */
export function orderMainExports(project: ProjectReflection): void {
  for (const { title, children } of (project.children ?? []).flatMap(({ groups = [] }) => groups)) {
    if (title === mainGroup)
      children.sort((a, b) => mainExports.indexOf(a.name) - mainExports.indexOf(b.name));
  }
}

function addToGroup(declaration: DeclarationReflection, text: string): void {
  declaration.comment ??= new Comment();
  declaration.comment.blockTags.push(new CommentTag('@group', [{ kind: 'text', text }]));
}
