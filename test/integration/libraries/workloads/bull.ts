import Bull from 'bull';
import { batchSize, ignore, Tally, type Start } from '../workload.ts';

export const start: Start = ({ name, options, work, wrong }) => {
  const queue = new Bull<{ item: string }>(name, { redis: options() })
    .on('error', ignore)
    .on('failed', ({ data }, error) => wrong(`${data.item} failed: ${error.message}`));
  const runs = new Tally();
  const jobs = new Map<string, Bull.Job>();
  void queue.process(batchSize, ({ data: { item } }) => work(item).then(() => runs.add(item)));
  return {
    run: async (item) => jobs.set(item, await queue.add({ item })),
    count: async (item) => ((await jobs.get(item)?.isCompleted()) ? runs.count(item) : 0),
  };
};
