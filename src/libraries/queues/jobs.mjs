// Adds jobs and runs them, as JobProgram.java describes:
//   node jobs.mjs bullmq WORKERS SENTINEL_PORT...
//   node jobs.mjs bull|group WORKERS PORT
import Redis from 'ioredis';
import { createInterface } from 'node:readline';

const name = process.argv[2];
const [workers, ...ports] = process.argv.slice(3).map(Number);
const addresses = ports.map(port => ({ host: '127.0.0.1', port }));
const byAddress = { ...addresses[0], maxRetriesPerRequest: null };
// Without failoverDetector: it ends a client for good if +switch-master comes while it reconnects.
const bySentinel = { sentinels: addresses, name: 'synod', maxRetriesPerRequest: null };
const report = error => console.error(error.message);
const ran = number => console.log(`ran ${number}`);
const oneByOne = add => async numbers => {
  for (const number of numbers) await add(number);
};

let resumed, resume;

// Each of these starts its workers, and returns the function that adds jobs.
const libraries = {
  async bull() {
    const { default: Bull } = await import('bull');
    const queue = new Bull('jobs', { redis: byAddress }).on('error', report);
    queue.process(workers, async job => {
      await resumed;
      ran(job.data.number);
    });
    return oneByOne(number => queue.add({ number }));
  },

  // A job counts when its event arrives, and once more for each further run. Each tenth is delayed.
  async bullmq() {
    const { Queue, QueueEvents, Worker } = await import('bullmq');
    const options = { connection: bySentinel, prefix: 'bullmq' };
    const queue = new Queue('jobs', options).on('error', report);
    new QueueEvents('jobs', { ...options, lastEventId: '0' })
      .on('completed', event => ran(event.returnvalue.number))
      .on('error', report);
    const begun = new Set();
    const run = async ({ data }) => {
      await resumed;
      if (begun.has(data.number)) ran(data.number);
      begun.add(data.number);
      return data;
    };
    // A job whose reply is lost stays active until its lock ends, and then counts as stalled. By
    // default that takes up to a minute, and a job that stalls twice fails without a run.
    const stalls = { lockDuration: 5000, stalledInterval: 1000, maxStalledCount: 10 };
    new Worker('jobs', run, { ...options, ...stalls, concurrency: workers }).on('error', report);
    const job = number => ({
      name: 'job', data: { number }, opts: { delay: number % 10 === 9 ? 200 : 0 },
    });
    return numbers => queue.addBulk(numbers.map(job));
  },

  async group() {
    const redis = new Redis(byAddress).on('error', report);
    await redis.xgroup('CREATE', 'entries', 'workers', '$', 'MKSTREAM');
    const consume = async consumer => {
      const own = redis.duplicate().on('error', report);
      for (;;) {
        const [[, entries]] = await own.xreadgroup(
          'GROUP', 'workers', consumer, 'COUNT', 10, 'BLOCK', 0, 'STREAMS', 'entries', '>');
        await resumed;
        entries.forEach(([, [, number]]) => ran(number));
        await own.xack('entries', 'workers', ...entries.map(([id]) => id));
      }
    };
    for (let consumer = 0; consumer < workers; consumer++) consume(consumer);
    return oneByOne(number => redis.xadd('entries', '*', 'number', number));
  },
};

const add = await libraries[name]();
for await (const line of createInterface(process.stdin)) {
  const [order, from, to] = line.split(' ');
  if (order === 'pause') {
    resumed = new Promise(resolve => (resume = resolve));
  } else if (order === 'resume') {
    resume();
  } else {
    await add(Array.from({ length: to - from }, (_, i) => Number(from) + i));
    console.log(`added ${to}`);
  }
}
process.exit(0);
