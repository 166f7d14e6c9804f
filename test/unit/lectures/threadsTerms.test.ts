// The terms of the concurrency slides of Extreme Computing, "Introduction to Cloud Computing and MapReduce" (Edinburgh,
// 2016), and the standard terms that those slides omit.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const ON_SLIDES = [
  'semaphore',
  'lock',
  'condition variable',
  'barrier',
  'deadlock',
  'livelock',
  'race condition',
  'dining philosophers',
  'sleeping barber',
  'cigarette smokers',
  'shared memory',
  'message passing',
  'master-slaves',
  'producer-consumer',
  'work queue',
]
const STANDARD = ['interleaving', 'master-worker', 'critical section', 'mutual exclusion', 'atomic']

test('the headlines of the threads lab use the terms of the lecture', () => {
  const text = readdirSync('public/scenarios')
    .filter((file) => file.startsWith('threads-'))
    .flatMap(
      (file) => (JSON.parse(readFileSync(`public/scenarios/${file}`, 'utf8')).beats ?? []) as { claim: string }[],
    )
    .map(({ claim }) => claim.replaceAll('*', '').toLowerCase())
    .join(' ')
  expect([...ON_SLIDES, ...STANDARD].filter((term) => !text.includes(term.toLowerCase()))).toEqual([])
})
