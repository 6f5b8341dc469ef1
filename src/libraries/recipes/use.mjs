// Uses the recipes of docs/use/recipes.md: see RecipesIT. Usage: use.mjs LOCK URL...
// The value of "conf/step" says how far it may go.
import { setTimeout as sleep } from 'node:timers/promises'
import { follow } from './follow.mjs'
import { withLock } from './lock.mjs'

const [name, ...urls] = process.argv.slice(2)
let step = 0

async function print() {
  for await (const copy of follow(urls, 'conf/')) {
    step = Number(copy.get('conf/step') ?? 0)
    console.log('copy', ...[...copy].map(([key, value]) => `${key.slice(5)}=${value}`).sort())
  }
}

async function reach(wanted) {
  while (step < wanted) await sleep(10)
}

async function holdUntilLost(label, options) {
  const work = async ({ token, isHeld, signal }) => {
    console.log(label, 'has', token)
    let seen = 0
    for (let now = Date.now(); isHeld(); now = Date.now()) {
      seen = now
      await sleep(10)
    }
    console.log(label, 'held until', seen)
    while (!signal.aborted) await sleep(10)
  }
  await withLock(urls, name, work, options).catch((error) => console.log(label, 'threw', error.message))
}

print()
await reach(1)
let second
await withLock(urls, name, async ({ token }) => {
  console.log('first has', token)
  second = holdUntilLost('second')
  await reach(2)
})
console.log('first kept it')
await second
await holdUntilLost('third', { ttl: 3000, mode: ['PERMITS', 2] })
