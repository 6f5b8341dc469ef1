// ioredis with its default settings: see CountingPrograms. Usage: count.mjs URL NAME
import { setTimeout as pause } from 'node:timers/promises';
import Redis from 'ioredis';

const [url, name] = process.argv.slice(2);
const report = error => console.log(`error ${error}`);
const [store, subscriber] = [0, 1].map(() => new Redis(url).on('error', report));

subscriber.on('message', (channel, message) => console.log(`heard ${message}`));
await subscriber.subscribe(name);
for (;;) {
  try {
    const number = await store.incr(name);
    console.log(`counted ${number}`);
    await store.lpush(`${name}:jobs`, number);
    console.log(`took ${await store.rpop(`${name}:jobs`)}`);
    await store.publish(name, number);
  } catch (error) {
    report(error);
  }
  await pause(200);
}
