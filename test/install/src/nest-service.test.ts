import { expect, test } from 'vitest';
import { readDoc } from './docs.ts';

// The service's tests repeat these lines, because a copy of it has no `docs` folder.
test('the Nest service is tested with the users of the production guide', () => {
  const usersIn = (path: string): string[] | null => readDoc(path).match(/user app on [^'\n]*/g);
  expect(usersIn('docs/production.md')).toHaveLength(2);
  expect(usersIn('apps/nestjs-service/test/servers.ts')).toEqual(usersIn('docs/production.md'));
});
