// Queues.java runs this. The last store is Redis.
// node bench.mjs SECONDS PART,PART... [TITLE LEADER-PORT FOLLOWER-PORT PID,PID...]...
import { Queue, Worker } from 'bullmq';
import Redis from 'ioredis';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const ROUNDS = 3;
const CONCURRENCY = 25;
const HIGH_CONCURRENCY = 200;
const WARM_UP_JOBS = 40_000; // a replica's compilers are busy for about 30,000 jobs of BullMQ
const MICROS_A_TICK = 10_000; // USER_HZ is 100 on all common architectures
const seconds = Number(process.argv[2]);
const parts = process.argv[3].split(',');
const stores = [];
for (let at = 4; at < process.argv.length; at += 4) {
  const [title, leader, follower, pids] = process.argv.slice(at, at + 4);
  stores.push({ title, leader: Number(leader), follower: Number(follower), pids: pids.split(',') });
}
const synods = stores.slice(0, -1);
const redis = stores.at(-1);
const address = port => ({ port, host: '127.0.0.1', maxRetriesPerRequest: null });
const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];
const row = (name, ...cells) =>
  console.log(name.padEnd(46) + cells.map(cell => cell.padStart(22)).join(''));

// The pause lets a worker begin its wait. The SETs get it too, so both meet an idle store.
async function timed(action) {
  await sleep(3);
  const start = performance.now();
  await action();
  return performance.now() - start;
}

// Median ms from LPUSH to the answer of BRPOP, and of a SET by each of the same two clients.
async function latency(from, to, seconds) {
  const [producer, worker] = [from, to].map(port => new Redis(address(port)));
  const [pops, sets] = [[], []];
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; ) {
    const popped = worker.brpop('latency', 0);
    pops.push(await timed(() => Promise.all([producer.lpush('latency', 'job'), popped])));
    sets.push(await timed(() => producer.set('a', 'job').then(() => worker.set('b', 'job'))));
  }
  [producer, worker].forEach(client => client.disconnect());
  return [median(pops), median(sets)];
}

// User and system time of a process: fields 14 and 15 in proc(5), where the name is field 2.
function cpuMicros(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
  return MICROS_A_TICK * (Number(fields[11]) + Number(fields[12]));
}

// The one queue and worker of BullMQ at a store. The worker pauses between its turns. Each job adds
// the next one, so the figures include adding.
class BullMq {
  done = 0;

  constructor(store) {
    const connection = address(store.leader);
    this.pids = store.pids;
    this.queue = new Queue('bench', { connection, defaultJobOptions: { removeOnComplete: true } });
    this.worker = new Worker('bench', () => this.add(), { connection });
    this.worker.on('completed', () => this.done++);
  }

  async add() {
    await this.queue.add('job', {});
  }

  async setConcurrency(jobs) {
    await this.worker.pause();
    this.worker.concurrency = jobs;
    const missing = 4 * jobs - (await this.queue.getWaitingCount());
    await Promise.all(Array.from({ length: missing }, () => this.add()));
  }

  async whileWorking(action) {
    await this.worker.resume();
    await this.complete(2 * this.worker.concurrency); // a worker takes its first jobs one by one
    const result = await action();
    await this.worker.pause();
    return result;
  }

  async complete(jobs) {
    for (const end = this.done + jobs; this.done < end; ) await sleep(5);
  }

  warmUp() {
    return this.whileWorking(() => this.complete(WARM_UP_JOBS));
  }

  // Jobs a second, and the processor time of the busiest server for one job.
  turn() {
    return this.whileWorking(async () => {
      const [start, before, cpu] = [performance.now(), this.done, this.pids.map(cpuMicros)];
      await sleep(1000 * seconds);
      const jobs = this.done - before;
      return {
        rate: (1000 * jobs) / (performance.now() - start),
        micros: Math.max(...this.pids.map((pid, i) => cpuMicros(pid) - cpu[i])) / jobs,
      };
    });
  }

  async close() {
    await this.worker.close();
    await this.queue.obliterate();
    await this.queue.close();
  }
}

// Lets Sidekiq run some jobs, and then returns the figures of a turn.
function sidekiq(store, firstJobs) {
  const words = [store.leader, seconds, CONCURRENCY, firstJobs, ...store.pids];
  return JSON.parse(execFileSync('ruby', ['bench.rb', ...words]));
}

function summary(turns, figure) {
  const all = turns.map(turn => Math.round(turn[figure]));
  return `${median(all)} (${Math.min(...all)}-${Math.max(...all)})`;
}

// Every second round runs backwards: a store goes on compiling after its turn.
async function compare(name, turn) {
  const turns = new Map(stores.map(store => [store, []]));
  for (let round = 0; round < ROUNDS; round++) {
    for (const store of round % 2 ? stores.toReversed() : stores) {
      turns.get(store).push(await turn(store));
    }
  }
  const cells = figure => [...turns.values()].map(ofStore => summary(ofStore, figure));
  row(`${name}, jobs a second`, ...cells('rate'));
  row(`${name}, µs a job at the busiest`, ...cells('micros'));
}

async function compareBullMq() {
  const loads = new Map(stores.map(store => [store, new BullMq(store)]));
  const turn = store => loads.get(store).turn();
  for (const load of loads.values()) await load.setConcurrency(CONCURRENCY);
  await compare('BullMQ, young', turn);
  // Redis too: its stream of events must be long enough to be trimmed.
  for (const load of loads.values()) await load.warmUp();
  await compare('BullMQ, warm', turn);
  for (const load of loads.values()) await load.setConcurrency(HIGH_CONCURRENCY);
  await compare(`BullMQ, ${HIGH_CONCURRENCY} at once`, turn);
  for (const load of loads.values()) await load.close();
}

async function compareSidekiq() {
  for (const synod of synods) sidekiq(synod, WARM_UP_JOBS);
  await compare('Sidekiq, warm', store => sidekiq(store, 2 * CONCURRENCY));
}

async function latencyRow(name, from, to) {
  row(name, ...(await latency(from, to, seconds)).map(ms => ms.toFixed(2)));
}

async function compareLatencies() {
  row('median ms: producer, worker', 'LPUSH to BRPOP', 'two SETs');
  for (const synod of synods) await latency(synod.leader, synod.follower, 2 * seconds);
  const places = [['leader', 'leader'], ['leader', 'follower'], ['follower', 'follower']];
  for (const [from, to] of places) {
    for (const synod of synods) {
      await latencyRow(`${synod.title}: ${from}, ${to}`, synod[from], synod[to]);
    }
  }
  await latencyRow(redis.title, redis.leader, redis.leader);
}

if (parts.includes('bullmq') || parts.includes('sidekiq')) {
  row(`${CONCURRENCY} jobs at once: median (range)`, ...stores.map(store => store.title));
  if (parts.includes('bullmq')) await compareBullMq();
  if (parts.includes('sidekiq')) await compareSidekiq();
  console.log();
}
if (parts.includes('latency')) await compareLatencies();
