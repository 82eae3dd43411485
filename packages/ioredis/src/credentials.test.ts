import { expect, test } from 'vitest';
import { SharedCredentials } from './credentials.ts';

function connect(shared: SharedCredentials, username: string, password: string) {
  const options = { username, password };
  shared.add(options, { ...options });
  return options;
}

test('a shared resolver follows a new password of any client with its user', () => {
  const shared = new SharedCredentials('node');
  const original = connect(shared, 'app', 'old');
  connect(shared, 'app', 'old');
  const other = connect(shared, 'reports', 'theirs');
  other.password = 'changed';
  expect(shared.provider()).toEqual({ username: 'app', password: 'old' });
  original.password = 'new';
  expect(shared.provider()).toEqual({ username: 'app', password: 'new' });
  connect(shared, 'app', 'old');
  expect(shared.provider()).toEqual({ username: 'app', password: 'new' });
});

test('it follows an AUTH of its own user only', () => {
  const shared = new SharedCredentials('node');
  connect(shared, 'app', 'old');
  shared.accepted({ username: 'reports', password: 'theirs' });
  expect(shared.provider()).toEqual({ username: 'app', password: 'old' });
  shared.accepted({ username: 'app', password: 'new' });
  expect(shared.provider()).toEqual({ username: 'app', password: 'new' });
});
