// Uses each library as its documentation shows. Any difference from Redis ends the script.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createClient } from 'redis'
import Redis from 'ioredis'
import Redlock from 'redlock'
import { RateLimiterRedis } from 'rate-limiter-flexible'
import { RedisStore } from 'connect-redis'

const port = Number(process.argv[2])

async function nodeRedis() {
  const client = await createClient({ url: `redis://127.0.0.1:${port}` }).connect()
  assert.equal(await client.set('a', '1', { PX: 60000, NX: true }), 'OK')
  assert.deepEqual(await client.multi().incr('a').get('a').exec(), [2, '2'])
  await client.hSet('h', { x: '1', y: '2' })
  assert.deepEqual({ ...(await client.hGetAll('h')) }, { x: '1', y: '2' })
  const found = []
  for await (const keys of client.scanIterator({ MATCH: 'h*' })) found.push(...keys)
  assert.deepEqual(found, ['h'])
  const subscriber = await client.duplicate().connect()
  const message = new Promise((resolve) => subscriber.subscribe('news', resolve))
  while ((await client.publish('news', 'hello')) === 0);
  assert.equal(await message, 'hello')
  await Promise.all([client.close(), subscriber.close()])
}

async function nodeRedisCache(writer) {
  const url = `redis://127.0.0.1:${port}`
  const client = await createClient({ url, RESP: 3, clientSideCache: { ttl: 60000 } }).connect()
  await writer.set('cached', 'old')
  assert.deepEqual([await client.get('cached'), await client.get('cached')], ['old', 'old'])
  assert.equal(client.clientSideCache.stats().hitCount, 1)
  await writer.set('cached', 'new')
  await client.dbSize() // its reply follows the message
  assert.equal(await client.get('cached'), 'new')
  await client.close()
}

async function withIoredis(use) {
  const client = new Redis(port)
  await once(client, 'ready')
  await use(client)
  await client.quit()
}

async function ioredis(client) {
  client.defineCommand('takeIfEqual', {
    numberOfKeys: 1,
    lua: "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0",
  })
  await client.set('lock', 'me')
  assert.equal(await client.takeIfEqual('lock', 'you'), 0)
  assert.equal(await client.takeIfEqual('lock', 'me'), 1)
  assert.deepEqual(await client.pipeline().set('p', '1').get('p').exec(), [[null, 'OK'], [null, '1']])
  assert.deepEqual(await client.multi().zadd('z', 2, 'b', 1, 'a').zrange('z', 0, -1).exec(), [
    [null, 2],
    [null, ['a', 'b']],
  ])
}

async function redlock(client) {
  const locks = new Redlock([client], { retryCount: 0 })
  const lock = await locks.acquire(['resource'], 5000)
  await assert.rejects(locks.acquire(['resource'], 5000))
  const extended = await lock.extend(5000)
  await extended.unlock()
  await (await locks.acquire(['resource'], 5000)).unlock()
}

async function rateLimiter(client) {
  const limiter = new RateLimiterRedis({ storeClient: client, points: 2, duration: 60 })
  assert.equal((await limiter.consume('ann')).remainingPoints, 1)
  await limiter.consume('ann')
  await assert.rejects(limiter.consume('ann'), (refusal) => refusal.msBeforeNext > 0)
}

async function sessions() {
  const client = await createClient({ url: `redis://127.0.0.1:${port}` }).connect()
  const store = new RedisStore({ client })
  await store.set('s1', { cookie: {}, user: 'ann' })
  assert.equal((await store.get('s1')).user, 'ann')
  await store.touch('s1', { cookie: {} })
  assert.equal(await store.length(), 1)
  assert.deepEqual(await store.ids(), ['s1'])
  await store.destroy('s1')
  assert.equal(await store.length(), 0)
  await client.close()
}

// The test kills the leader now, and then ends the input.
console.log('loaded')
await once(process.stdin.resume(), 'end')

await nodeRedis()
await withIoredis(nodeRedisCache)
await withIoredis(ioredis)
await withIoredis(redlock)
await withIoredis(rateLimiter)
await sessions()
console.log('all clients work')
