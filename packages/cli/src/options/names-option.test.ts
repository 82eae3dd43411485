import { expect, it } from 'vitest';
import { completeNames } from './names-option.ts';

const known = ['quorum', 'tilt'].map((name) => ({ name, summary: '' }));

it.each<[string, string[]]>([
  ['', ['quorum', 'tilt']],
  ['q', ['quorum', 'tilt']],
  ['tilt,', ['tilt,quorum']],
  ['tilt,q', ['tilt,quorum']],
  ['tilt,quorum,', []],
])('completes %j with %j', (word, offered) => {
  expect(completeNames(word, known).map(({ name }) => name)).toEqual(offered);
});
