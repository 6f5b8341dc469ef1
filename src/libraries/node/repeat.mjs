// Sends one INCR whose reply gets lost: see RetriesIT.
// Usage: repeat.mjs ioredis|node-redis STANDALONE|SENTINEL|CLUSTER SETTING KEY PORT...
// SETTING is the text of the manual, or empty for the library's defaults.
import { setTimeout as pause } from 'node:timers/promises'
import { runInThisContext } from 'node:vm'
import Redis, { Cluster } from 'ioredis'
import { createClient, createCluster, createSentinel } from 'redis'

const [library, mode, setting, key, ...ports] = process.argv.slice(2)
const members = ports.map((port) => ({ host: '127.0.0.1', port: Number(port) }))
const options = runInThisContext(`({ ${setting} })`)

const clients = {
  ioredis: {
    STANDALONE: () => new Redis({ ...members[0], ...options }),
    SENTINEL: () =>
      new Redis({ sentinels: members, name: 'synod', failoverDetector: true, ...options }),
    CLUSTER: () => new Cluster(members, options),
  },
  'node-redis': {
    STANDALONE: () => createClient({ socket: members[0], ...options }),
    SENTINEL: () => createSentinel({ name: 'synod', sentinelRootNodes: members, ...options }),
    CLUSTER: () =>
      createCluster({
        rootNodes: members.map((socket) => ({ socket })),
        topologyRefreshOnReconnectionAttemptStrategy: 100,
        ...options,
      }),
  },
}

const report = (error) => console.error(String(error))
const client = clients[library][mode]().on('error', report)
if (library === 'node-redis') await client.connect()

async function increments(counter) {
  try {
    await client.incr(counter)
    return true
  } catch (error) {
    report(error)
    return false
  }
}

while (!(await increments(`${key}:connected`))) await pause(500)
const outcome = (await increments(key)) ? 'answered' : 'failed'
for (;;) {
  await increments(`${key}:${outcome}`)
  await pause(500)
}
