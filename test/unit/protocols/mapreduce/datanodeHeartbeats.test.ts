import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { stableNamesOfMessages } from '../../../../src/engine/run/stableNamesOfSteps.ts'
import { read } from '../../../support/scenarios.ts'
import { advanceSeconds } from './hdfsSupport.ts'
import { job, messagesOf, record, resultOf } from './support.ts'

const CONFIG = {
  input: { text: 'red green blue\ngreen blue\nblue\n' },
  workers: 4,
  heartbeat_s: 1,
  timeout_s: 1,
  costs: { task_start_s: 4 },
}

const datanodesMarkedDead = (scenario) =>
  record(scenario).steps.flatMap(({ facts }) =>
    facts.flatMap((fact) => (fact.kind === 'datanodesMarkedDead' ? Object(fact).datanodes : [])),
  )

/** Returns a scenario for each message of this kind to or from w4, in which that message is lost. */
const withEachLoss = (kind: string) =>
  record(job(CONFIG))
    .messages.filter(({ message, from, to }) => Object(message).kind === kind && [from, to].includes('w4'))
    .map(({ id, sentStep }) => job(CONFIG, [{ do: 'drop', message: id, at_step: sentStep }]))

test('a job survives a lost ping and a crash, because the other replica stays available', () => {
  const scenario = read(JSON.parse(readFileSync('test/cases/lost-ping.json', 'utf8')))
  expect(datanodesMarkedDead(scenario)).toEqual(['w3'])
  expect(resultOf(scenario)).toMatchObject({ status: 'done', properties: { OutputIsDirectCount: 'holds' } })
})

test('no lost ping makes the namenode mark a datanode dead', () => {
  const scenarios = withEachLoss('ping')
  expect(scenarios.length).toBeGreaterThan(5)
  expect(scenarios.flatMap(datanodesMarkedDead)).toEqual([])
})

test('a lost heartbeat counts as missed', () => {
  expect(datanodesMarkedDead(withEachLoss('heartbeat')[2])).toEqual(['w4'])
})

test.each([1, 3])('a recovery after the last ping leaves the other datanodes alive (timeout %d s)', (timeout_s) => {
  for (let at_ms = 2600; at_ms < 8000; at_ms += 500) {
    const actions = [
      { do: 'crash', node: 'master', at_ms: 2500 },
      { do: 'crash', node: 'w4', at_ms },
      { do: 'recover', node: 'w4', at_ms },
      advanceSeconds(10),
    ]
    expect(datanodesMarkedDead(job({ ...CONFIG, timeout_s }, actions))).toEqual([])
  }
})

test('a run without faults has no heartbeats besides those that accompany the pings', () => {
  const kinds = messagesOf(record(job(CONFIG, [advanceSeconds(30)]))).map(({ message }) => message.kind)
  const count = (kind: string) => kinds.filter((other) => other === kind).length
  expect(count('heartbeat')).toBe(count('ping'))
})

test('a heartbeat without a ping does not take a name that stored links give to another heartbeat', () => {
  const names = stableNamesOfMessages(record(withEachLoss('ping')[1]))
  const count = (start: string) => names.filter((name) => name.startsWith(start)).length
  expect(count('unpromptedHeartbeat w4>')).toBeGreaterThan(0)
  expect(count('heartbeat w4>')).toBe(count('ping master>w4') - 1)
})
