// A BullMQ program on plain ioredis that adds a job for each message, and reports each completed job.
const { Queue, Worker } = require('bullmq');

const connection = JSON.parse(process.env.REDIS_OPTIONS);
const worker = new Worker('letters', async (job) => job.data, { connection: { ...connection } });
const queue = new Queue('letters', { connection: { ...connection } });
worker.on('error', () => {});
queue.on('error', () => {});
worker.on('completed', (job) => process.send(job.data));
const stop = async () => {
  await Promise.all([worker.close(), queue.close()]);
  process.disconnect();
};
process.on('message', (data) => void (data === 'stop' ? stop() : queue.add('letter', data)));
worker.once('ready', () => process.send('ready'));
