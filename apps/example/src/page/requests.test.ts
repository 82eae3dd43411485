import { expect, test } from 'vitest';
import { parseLaneRequest } from './requests.ts';

test.each([{ enabled: false }, { ratePerSecond: 1000 }, { enabled: true, ratePerSecond: 1 }])(
  'accepts %j',
  (body) => {
    expect(parseLaneRequest(body)).toEqual(body);
  },
);

test.each([
  [undefined, 'enabled or ratePerSecond'],
  [[], 'JSON object'],
  [{ enabled: 'yes' }, 'enabled must be true or false, got "yes".'],
  [{ ratePerSecond: 0 }, 'from 1 to 1000, got 0.'],
  [{ ratePerSecond: 1.5 }, 'an integer'],
  [{ rate: 5 }, "Unknown field 'rate'. Expected enabled or ratePerSecond."],
])('rejects %j', (body, message) => {
  expect(() => parseLaneRequest(body)).toThrow(message);
});
