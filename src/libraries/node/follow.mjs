// A program that finds the leader with ioredis: see FollowTheLeaderIT.
// Usage: follow.mjs sentinel|cluster timeouts|defaults PORT...
// It adds numbers to a set until the key "stop" exists, and prints how
// many of them were acknowledged. Meanwhile a worker moves jobs from a queue to a set.
import Redis, { Cluster } from 'ioredis'

const [mode, patience, ...ports] = process.argv.slice(2)
const members = ports.map((port) => ({ host: '127.0.0.1', port: Number(port) }))
const hasTimeouts = patience === 'timeouts'
const name = `ioredis-${mode}`

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))

function connect() {
  const timeouts = hasTimeouts ? { socketTimeout: 2000, sentinelCommandTimeout: 1000 } : {}
  const options = { ...timeouts, connectionName: name }
  const client =
    mode === 'sentinel'
      ? new Redis({ sentinels: members, name: 'synod', failoverDetector: true, ...options })
      : new Cluster(members, { redisOptions: options })
  return client.on('error', (error) => console.error(error.message))
}

async function work(worker) {
  for (;;) {
    try {
      const popped = await worker.brpop(`${name}-jobs`, hasTimeouts ? 1 : 0)
      if (popped) await worker.sadd(`${name}-worker`, popped[1])
    } catch (error) {
      console.error(error.message)
      await pause(100)
    }
  }
}

work(connect())
const client = connect()
let done = 0
for (;;) {
  try {
    if (await client.exists('stop')) break
    await client.sadd(name, done)
    done++
  } catch (error) {
    console.error(error.message)
    await pause(100)
  }
  await pause(50)
}
process.stdout.write(`${done}\n`, () => process.exit())
