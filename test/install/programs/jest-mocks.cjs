// A test file for Jest. With each usual mock of ioredis, createRedis() returns the mock, and the real server keeps its data.
// oxlint-disable vitest/require-mock-type-parameters -- Plain JavaScript.

const deployment = JSON.parse(process.env.DEPLOYMENT);
const real = new (require('ioredis').Redis)(deployment);
const timerModes = ['useRealTimers', 'useFakeTimers'];
const mockClass = () => jest.fn(() => ({ flushall: jest.fn() }));

const factories = {
  'the automatic mock': undefined,
  'a class': mockClass,
  'a default export': () => ({ __esModule: true, default: mockClass() }),
  'a named export': () => ({ Redis: mockClass() }),
  'a default export beside the real ones': () => ({ ...jest.requireActual('ioredis'), default: mockClass() }),
  'a named export beside the real ones': () => ({ ...jest.requireActual('ioredis'), Redis: mockClass() }),
  'ioredis-mock': () => jest.requireActual('ioredis-mock'),
};

beforeEach(async () => {
  jest.resetModules();
  await real.set('data', 'kept');
});
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});
afterAll(() => real.quit());

test.each(timerModes)('a spy on the prototype, after %s()', async (useTimers) => {
  jest[useTimers]();
  jest.spyOn(require('ioredis').Redis.prototype, 'flushall').mockResolvedValue('OK');
  const redis = require('@switchmaster/ioredis').createRedis(deployment);
  await redis.flushall();
  expect(await redis.get('data')).toBe('kept');
  await redis.quit();
});

describe.each(Object.keys(factories))('%s', (name) => {
  test.each(timerModes)('after %s()', async (useTimers) => {
    const warn = jest.spyOn(process, 'emitWarning');
    jest.doMock('ioredis', factories[name]);
    jest[useTimers]();
    await require('@switchmaster/ioredis').createRedis(deployment).flushall();
    expect(await real.get('data')).toBe('kept');
    expect(warn).not.toHaveBeenCalled();
  });
});

test("Nest's driver does not wait for the events of a mock", async () => {
  jest.doMock('ioredis', () => jest.createMockFromModule('ioredis'));
  const driver = require('@switchmaster/nestjs/ioredis').ioredis();
  const client = driver.create(deployment);
  await driver.connect(client);
  await driver.close(client);
  expect(client.disconnect).toHaveBeenCalled();
});
