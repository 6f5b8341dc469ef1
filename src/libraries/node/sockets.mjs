// Two servers of socket.io with its Redis adapter in Cluster mode: see TopologyOfLibrariesIT.
// Usage: sockets.mjs PORT... The adapter waits for as many answers as all nodes together count subscribers.
import { createAdapter } from '@socket.io/redis-adapter'
import { Cluster } from 'ioredis'
import { Server } from 'socket.io'

const members = process.argv.slice(2).map((port) => ({ host: '127.0.0.1', port: Number(port) }))

async function server() {
  const [publisher, subscriber] = [new Cluster(members), new Cluster(members)]
  await Promise.all([publisher.ping(), subscriber.ping()])
  return new Server({ adapter: createAdapter(publisher, subscriber, { requestsTimeout: 30_000 }) })
}

const [first] = await Promise.all([server(), server()])
while ((await first.of('/').adapter.serverCount()) < 2) {
  await new Promise((resolve) => setTimeout(resolve, 50))
}
const servers = await first.of('/').adapter.serverCount()
const sockets = await first.fetchSockets()
process.stdout.write(`${servers} servers, ${sockets.length} sockets\n`, () => process.exit())
