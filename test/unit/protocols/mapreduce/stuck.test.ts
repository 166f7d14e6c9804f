import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { failureOf, job, outputPairs, record, resultOf, timeOfLine } from './support.ts'

/** Returns the diagnosis at the end of a run, and the scenario with the suggested remedy appended. */
function applyRemedy(scenario: Scenario): { says: string; next: Scenario } {
  const [first] = resultOf(scenario).stuck
  if (first === undefined) throw new Error('Nothing is stuck')
  let next = scenario
  for (const action of first.remedy)
    next = { ...next, actions: [...next.actions, { ...action, at_step: resultOf(next).steps }] }
  return { says: first.says, next }
}

describe('a stuck job reports what it is waiting for and suggests a remedy', () => {
  const mapping = () => Math.ceil(timeOfLine(job(), 'map.map')) + 1

  test('if the master is down, the remedy recovers it, and the job is aborted as in the paper and runs again', () => {
    const aborted = applyRemedy(job({}, [{ do: 'crash', node: 'master', at_ms: mapping() }]))
    expect(aborted.says).toMatchInlineSnapshot(`"The job cannot finish, because the master is down"`)
    const { status, stuck, attempts } = resultOf(aborted.next)
    expect([status, stuck]).toEqual(['done', []])
    expect(attempts.filter(({ task }) => task === 'm0').map(({ state }) => state)).toEqual(['killed', 'done'])
  })

  const noAnswer = { kind: 'noAnswer', node: 'namenode' }
  const mapFailed = (cause) => ({ kind: 'taskFailed', task: 'm0', times: 4, cause })
  const submitted = (config) => Math.ceil(timeOfLine(job(config), 'submit.job'))
  const deleteInput = { do: 'delete', client: 'client', file: 'input' }

  test.each([
    ['the namenode is dead', {}, { do: 'crash', node: 'namenode' }, () => 30, noAnswer],
    [
      'every replica of a block is lost',
      { replication: 1 },
      { do: 'crash', node: 'w1' },
      submitted,
      mapFailed({ kind: 'blockUnavailable', file: 'input', index: 0 }),
    ],
    ['the input was deleted before the master asks for it', {}, deleteInput, submitted, { kind: 'inputMissing' }],
    [
      'the input was deleted before maps read it',
      {},
      deleteInput,
      () => timeOfLine(job(), 'run.tasks') - 5,
      mapFailed({ kind: 'noSuchFile', file: 'input' }),
    ],
    [
      'the network is partitioned',
      {},
      { do: 'partition', groups: [['client'], ['master', 'namenode', 'w1', 'w2', 'w3']] },
      () => 30,
      noAnswer,
    ],
  ])('%s', (_, config, action, timeOf, failure) => {
    const scenario = job(config, [{ ...action, at_ms: timeOf(config) }])
    const { says, next } = applyRemedy(scenario)
    expect(failureOf(scenario)).toEqual(failure)
    expect(says).toMatchSnapshot()
    expect(outputPairs(resultOf(next))).toEqual([
      ['be', 2],
      ['not', 1],
      ['or', 1],
      ['to', 2],
    ])
  })

  test('a client that was down when its job ended asks for the job’s status after recovery', () => {
    const { says, next } = applyRemedy(job({}, [{ do: 'crash', node: 'client', at_ms: mapping() }]))
    expect(says).toMatchInlineSnapshot(`"The job cannot finish, because the client is down"`)
    expect(record(next).stateAt('client', record(next).length)).toMatchObject({ phase: 'done' })
  })

  test('a client that was down when it should have submitted the job runs it after recovery', () => {
    const submit = job()
    const down = { ...submit, actions: [{ do: 'crash', node: 'client' }, ...submit.actions] }
    const { says, next } = applyRemedy(down)
    expect(says).toMatchInlineSnapshot(`"The job has not started, because the client is down"`)
    expect([resultOf(next).status, resultOf(next).stuck]).toEqual(['done', []])
  })

  test('a finished job and a job that has not been submitted yet are not stuck', () => {
    expect(resultOf(job()).stuck).toEqual([])
    expect(resultOf({ ...job(), actions: [] }).stuck).toEqual([])
    const later = { ...job(), actions: [{ do: 'submit', at_ms: 1000 }], until_ms: 500 }
    expect(resultOf(later).stuck).toEqual([])
  })
})
