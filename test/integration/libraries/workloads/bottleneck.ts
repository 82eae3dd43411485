import Bottleneck from 'bottleneck';
import { Redis } from 'ioredis';
import { batchSize, ignore, Tally, type Start } from '../workload.ts';

export const start: Start = ({ name, client, work }) => {
  const connection = new Bottleneck.IORedisConnection({ client: client(), Redis });
  connection.on('error', ignore);
  // If the ends of the running items are not recorded, no further item starts.
  const limiter = new Bottleneck({ id: name, connection, maxConcurrent: batchSize });
  limiter.on('error', ignore);
  const runs = new Tally();
  return {
    run: (item) => limiter.schedule(() => work(item).then(() => runs.add(item))),
    count: (item) => runs.count(item),
  };
};
