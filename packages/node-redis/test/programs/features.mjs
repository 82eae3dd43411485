// An application of plain node-redis: it calls the documented API of createSentinel() and reports the results.
const { createSentinel } = await import(process.env.LIBRARY);

const options = JSON.parse(process.env.REDIS_OPTIONS);
const sentinel = createSentinel(options);
const changes = [];
sentinel.on('error', () => {}).on('topology-change', ({ type }) => changes.push(type));
const connecting = sentinel.connect();
const early = await sentinel.set('early', '1');
const connected = await connecting;
const results = { early, isSame: connected === sentinel, isReady: sentinel.isReady };
results.set = await sentinel.set('key', '1');
results.get = await sentinel.withTypeMapping({}).get('key');
results.multi = await sentinel.multi().incr('key').incr('key').exec();
results.command = await sentinel.sendCommand(true, ['GET', 'key']);
results.use = await sentinel.use(async (leased) => {
  await leased.watch('key');
  return await leased.multi().get('key').exec();
});
const lease = await sentinel.acquire();
results.acquire = await lease.get('key');
await lease.release();
results.message = await new Promise((resolve) => {
  sentinel.subscribe('letters', resolve).then(() => sentinel.publish('letters', 'to Ada'));
});
await sentinel.unsubscribe('letters');
results.scan = [];
for await (const keys of sentinel.scanIterator({ MATCH: 'ke*' })) results.scan.push(...keys);
results.master = sentinel.getMasterNode();
results.replicas = sentinel.getReplicaNodes().size;
results.hasSentinel = sentinel.getSentinelNode() !== undefined;
results.hasMasterEvent = changes.includes('MASTER_CHANGE');
await sentinel.close();
results.isOpen = sentinel.isOpen;

const reader = await createSentinel({ ...options, replicaPoolSize: 1 })
  .on('error', () => {})
  .connect();
results.roles = [];
for (const isReadOnly of [true, false])
  results.roles.push((await reader.sendCommand(isReadOnly, ['ROLE']))[0]);
results.readFrom = [...reader.getReplicaNodes()];
await reader.destroy();
process.send(results);
process.disconnect();
