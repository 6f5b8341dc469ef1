// Does one job with BullMQ that lets only 1,000 finished ones stay: node backlog.mjs PORT
import { Queue, Worker } from 'bullmq';

const connection = { port: Number(process.argv[2]), host: '127.0.0.1', maxRetriesPerRequest: null };
const end = code => (job, result) => {
  console.log(result);
  process.exit(code);
};

await new Queue('jobs', { connection }).add('job', {}, { removeOnComplete: 1000 });
new Worker('jobs', async () => 'done', { connection })
  .on('completed', end(0))
  .on('failed', end(1))
  .on('error', error => console.error(error.message));
