// Queues.java runs this. The last store is Redis.
// node bench.mjs SECONDS [TITLE LEADER-PORT FOLLOWER-PORT PID,PID...]...
import { Queue, Worker } from 'bullmq';
import Redis from 'ioredis';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const ROUNDS = 3;
const CONCURRENCY = 25;
const MICROS_A_TICK = 10_000; // USER_HZ is 100 on all common architectures
const seconds = Number(process.argv[2]);
const stores = [];
for (let at = 3; at < process.argv.length; at += 4) {
  const [title, leader, follower, pids] = process.argv.slice(at, at + 4);
  stores.push({ title, leader: Number(leader), follower: Number(follower), pids: pids.split(',') });
}
const synods = stores.slice(0, -1);
const redis = stores.at(-1);
const address = port => ({ port, host: '127.0.0.1', maxRetriesPerRequest: null });
const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];
const row = (name, ...cells) =>
  console.log(name.padEnd(44) + cells.map(cell => cell.padStart(22)).join(''));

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

// Jobs a second, and all jobs. Each job adds the next one, so the figures include adding.
async function bullmq(port, seconds) {
  const connection = address(port);
  const queue = new Queue('bench', { connection, defaultJobOptions: { removeOnComplete: true } });
  const add = async () => void (await queue.add('job', {}));
  await Promise.all(Array.from({ length: 4 * CONCURRENCY }, add));
  const worker = new Worker('bench', add, { connection, concurrency: CONCURRENCY });
  let done = 0;
  worker.on('completed', () => done++);
  while (done < 2 * CONCURRENCY) await sleep(5); // a worker takes its first jobs one by one
  const before = done;
  const start = performance.now();
  await sleep(1000 * seconds);
  const rate = (1000 * (done - before)) / (performance.now() - start);
  await worker.close();
  await queue.obliterate();
  await queue.close();
  return { rate, jobs: done };
}

const sidekiq = (port, seconds) =>
  JSON.parse(execFileSync('ruby', ['bench.rb', port, seconds, CONCURRENCY]));

// User and system time of a process: fields 14 and 15 in proc(5), where the name is field 2.
function cpuMicros(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
  return MICROS_A_TICK * (Number(fields[11]) + Number(fields[12]));
}

// Jobs a second, and the processor time of the busiest server for one job.
async function measure(run, port, pids) {
  const before = pids.map(cpuMicros);
  const { rate, jobs } = await run(port, seconds);
  return { rate, micros: Math.max(...pids.map((pid, i) => cpuMicros(pid) - before[i])) / jobs };
}

function summary(turns, figure) {
  const all = turns.map(turn => Math.round(turn[figure]));
  return `${median(all)} (${Math.min(...all)}-${Math.max(...all)})`;
}

// Every second round runs backwards: a store goes on compiling after its turn.
async function compare(name, run) {
  const turns = new Map(stores.map(store => [store, []]));
  for (let round = 0; round < ROUNDS; round++) {
    for (const store of round % 2 ? stores.toReversed() : stores) {
      turns.get(store).push(await measure(run, store.leader, store.pids));
    }
  }
  const cells = figure => [...turns.values()].map(ofStore => summary(ofStore, figure));
  row(`${name}, jobs a second`, ...cells('rate'));
  row(`${name}, µs a job at the busiest`, ...cells('micros'));
}

row(`${CONCURRENCY} jobs at once: median (range)`, ...stores.map(store => store.title));
for (const [name, run, warmUp] of [['BullMQ', bullmq, 25], ['Sidekiq', sidekiq, 6]]) {
  await compare(`${name}, young`, run);
  for (const synod of synods) await run(synod.leader, warmUp * seconds);
  await compare(`${name}, warm`, run);
}

async function latencyRow(name, from, to) {
  row(name, ...(await latency(from, to, seconds)).map(ms => ms.toFixed(2)));
}

console.log();
row('median ms: producer, worker', 'LPUSH to BRPOP', 'two SETs');
for (const synod of synods) await latency(synod.leader, synod.follower, 2 * seconds);
for (const [from, to] of [['leader', 'leader'], ['leader', 'follower'], ['follower', 'follower']]) {
  for (const synod of synods) {
    await latencyRow(`${synod.title}: ${from}, ${to}`, synod[from], synod[to]);
  }
}
await latencyRow(redis.title, redis.leader, redis.leader);
