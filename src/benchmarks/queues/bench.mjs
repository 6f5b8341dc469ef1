// Queues.java runs this:
// node bench.mjs SECONDS REDIS-PORT LEADER-PORT FOLLOWER-PORT REDIS-PID REPLICA-PID...
import { Queue, Worker } from 'bullmq';
import Redis from 'ioredis';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const TURNS = 3;
const CONCURRENCY = 25;
const MICROS_A_TICK = 10_000; // USER_HZ is 100 on all common architectures
const [seconds, redis, leader, follower, redisPid, ...replicaPids] =
  process.argv.slice(2).map(Number);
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

async function compare(name, run) {
  const stores = [[], []];
  for (let turn = 0; turn < TURNS; turn++) {
    stores[0].push(await measure(run, leader, replicaPids));
    stores[1].push(await measure(run, redis, [redisPid]));
  }
  row(`${name}, jobs a second`, ...stores.map(turns => summary(turns, 'rate')));
  row(`${name}, µs a job at the busiest`, ...stores.map(turns => summary(turns, 'micros')));
}

const control = new Redis(address(leader));
await control.call('SYNOD', 'LEAD');
control.disconnect();

row(`${CONCURRENCY} jobs at once: median (range)`, 'Synod', 'Redis');
for (const [name, run, warmUp] of [['BullMQ', bullmq, 25], ['Sidekiq', sidekiq, 6]]) {
  await compare(`${name}, young`, run);
  await run(leader, warmUp * seconds);
  await compare(`${name}, warm`, run);
}

console.log();
row('median ms: producer, worker', 'LPUSH to BRPOP', 'two SETs');
await latency(leader, follower, 2 * seconds);
for (const [name, from, to] of [
  ['leader, leader', leader, leader],
  ['leader, follower', leader, follower],
  ['follower, the same follower', follower, follower],
  ['Redis', redis, redis],
]) {
  row(name, ...(await latency(from, to, seconds)).map(ms => ms.toFixed(2)));
}
