// A program that finds the leader with ioredis or node-redis: see FollowTheLeaderIT.
// Usage: follow.mjs ioredis|node-redis sentinel|cluster timeouts|defaults PORT...
// It adds numbers to a set until the key "stop" exists, and prints how
// many of them were acknowledged. Meanwhile a worker moves jobs from a queue to a set.
import { setTimeout as pause } from 'node:timers/promises'
import Redis, { Cluster } from 'ioredis'
import { createCluster, createSentinel } from 'redis'

const [library, mode, patience, ...ports] = process.argv.slice(2)
const members = ports.map((port) => ({ host: '127.0.0.1', port: Number(port) }))
const hasTimeouts = patience === 'timeouts'
const waitInSeconds = hasTimeouts ? 1 : 0
const name = `${library}-${mode}`

const report = (error) => console.error(String(error))

function ioredis() {
  const timeouts = hasTimeouts ? { socketTimeout: 2000, sentinelCommandTimeout: 1000 } : {}
  const options = { ...timeouts, connectionName: name }
  const client =
    mode === 'sentinel'
      ? new Redis({ sentinels: members, name: 'synod', failoverDetector: true, ...options })
      : new Cluster(members, { redisOptions: options })
  client.on('error', report)
  return {
    exists: (key) => client.exists(key),
    add: (set, member) => client.sadd(set, member),
    take: async (queue) => (await client.brpop(queue, waitInSeconds))?.[1],
  }
}

function nodeRedisSentinel() {
  const timeouts = { sentinelClientOptions: { pingInterval: 500, socket: { socketTimeout: 2000 } } }
  return createSentinel({ name: 'synod', sentinelRootNodes: members, ...(hasTimeouts && timeouts) })
}

function nodeRedisCluster() {
  const socket = { socketTimeout: 2000, reconnectStrategy: 100 }
  return createCluster({
    rootNodes: members.map(({ host, port }) => ({ url: `redis://${host}:${port}` })),
    topologyRefreshOnReconnectionAttemptStrategy: 100,
    ...(hasTimeouts && { defaults: { pingInterval: 500, socket } }),
  })
}

async function nodeRedis() {
  const client = mode === 'sentinel' ? nodeRedisSentinel() : nodeRedisCluster()
  await client.on('error', report).connect()
  return {
    exists: (key) => client.exists(key),
    add: (set, member) => client.sAdd(set, String(member)),
    take: async (queue) => (await client.brPop(queue, waitInSeconds))?.element,
  }
}

const connect = { ioredis, 'node-redis': nodeRedis }[library]

async function work(worker) {
  for (;;) {
    try {
      const job = await worker.take(`${name}-jobs`)
      if (job) await worker.add(`${name}-worker`, job)
    } catch (error) {
      report(error)
      await pause(100)
    }
  }
}

work(await connect())
const client = await connect()
let done = 0
for (;;) {
  try {
    if (await client.exists('stop')) break
    await client.add(name, done)
    done++
  } catch (error) {
    report(error)
    await pause(100)
  }
  await pause(50)
}
process.stdout.write(`${done}\n`, () => process.exit())
