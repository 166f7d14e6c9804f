import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { stableNamesOfMessages } from '../../../../src/engine/run/stableNamesOfSteps.ts'
import { mapReduceProtocol } from '../../../../src/protocols/mapreduce/protocol.ts'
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

test.each([1, 3])('heartbeats continue after the job, so no healthy node times out (timeout %d s)', (timeout_s) => {
  const recording = record(job({ ...CONFIG, timeout_s }, [advanceSeconds(30)]))
  const facts = recording.steps.flatMap((step) => step.facts.map(({ kind }) => kind))
  for (const kind of ['timedOutWaitingForPing', 'workerTimedOut', 'datanodesMarkedDead', 'datanodeChecksPaused'])
    expect(facts).not.toContain(kind)
  const lastPong = recording.steps.findLast(({ input }) => Object(input).kind === 'pong')
  expect(recording.frame(recording.length).now_us - lastPong.time_us).toBeLessThanOrEqual(1e6)
})

test.each([
  ['a crash', [{ do: 'crash', node: 'w4' }]],
  ['a partition', [{ do: 'partition', groups: [['w4'], ['w1', 'w2', 'w3', 'master', 'namenode', 'client']] }]],
  [
    'a restart of the master',
    [
      { do: 'crash', node: 'master' },
      { do: 'crash', node: 'w4' },
      { do: 'recover', node: 'master' },
    ],
  ],
])('after the job and %s, the master marks only the silent worker dead', (_, actions) => {
  const late = actions.map((action) => ({ ...action, at_ms: 30_000 }))
  const { steps } = record(job({ ...CONFIG, timeout_s: 3 }, late))
  expect(steps.find(({ milestone }) => milestone?.id === 'jobDone()').time_us).toBeLessThan(30e6)
  const marked = steps.filter(({ milestone }) => milestone?.id.startsWith('workerFailed'))
  expect(marked.map(({ milestone }) => milestone.id)).toEqual(['workerFailed(w4)'])
  const waited_s = (marked[0].time_us - steps.findLast(({ action }) => action !== undefined).time_us) / 1e6
  expect(waited_s).toBeGreaterThan(2.9)
  expect(waited_s).toBeLessThanOrEqual(4)
})

test('the pings after a job do not keep a run going if they are always in flight', () => {
  const scenario = job({ ...CONFIG, heartbeat_s: 0.1, timeout_s: 3 }, [advanceSeconds(1)], {
    network: { latency_ms: 200 },
  })
  expect(new ScenarioRun(mapReduceProtocol, scenario).toEnd(20_000)).toBe(true)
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
