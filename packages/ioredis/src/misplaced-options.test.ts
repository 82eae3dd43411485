import { expect, test } from 'vitest';
import { createRedis, sentinelConnection } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, maxRetriesPerRequest: null, password: 'secret', db: 1 };
  expect(() => createRedis(options)).toThrow(
    [
      'unknown options `maxRetriesPerRequest`, `password`, `db` in the first argument of createRedis()',
      '- `maxRetriesPerRequest`, `db`: use the second argument: createRedis({ … }, { maxRetriesPerRequest, db })',
      '- `password`: use `node.password` or `sentinel.password`',
    ].join('\n'),
  );
  expect(() => sentinelConnection(options)).toThrow(
    '{ ...sentinelConnection({ … }), maxRetriesPerRequest, db }',
  );
  expect(() => createRedis({ sentinals: [] } as never)).toThrow(
    '(did you mean `sentinels`?); client options go in the second argument; valid options: sentinels, ',
  );
  expect(() => createRedis(deployment, { client: {} as never })).toThrow('`client`: expected a class');
  expect(() => createRedis(undefined as never)).toThrow('createRedis() expects options or a URL');
  expect(() => createRedis(deployment, deployment as object)).toThrow(
    /`sentinels`.*`name`.*first argument of createRedis/,
  );
});
