import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, version } from './docs.ts';
import type { Release } from './install-lines.ts';

/** The paths of all Markdown files and Containerfiles. Git still lists the changesets that `changeset version` has just deleted. */
export function documentFiles(): string[] {
  const listed = execFileSync('git', ['ls-files', '*.md', '*/Containerfile'], { cwd: root, encoding: 'utf8' })
    .trim()
    .split('\n');
  return listed.map((page) => join(root, page)).filter((path) => existsSync(path));
}

export function currentRelease(): Release {
  const { published, repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    published: boolean;
    repository?: { url?: string };
  };
  return { published, version, repositoryUrl: repository?.url };
}
