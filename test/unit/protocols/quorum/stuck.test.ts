import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { get, narrationOf, put, quorumResult, quorumScenario } from './support.ts'

const crash = (node) => ({ do: 'crash', node })

describe('a run reports its unfinished work', () => {
  test('reports a put that too few replicas can store', () => {
    const { stuck } = quorumResult(quorumScenario([crash('N3'), crash('N4'), put('V14')]))
    expect(stuck).toEqual([
      {
        says: expect.stringContaining('N3'),
        remedy: [
          { do: 'recover', node: 'N3' },
          { do: 'recover', node: 'N4' },
          { do: 'put', client: 'writer', key: 'K14', value: 'V14' },
        ],
      },
    ])
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The call put(K14, V14) by the writer did not succeed, because no acknowledgment arrived in time from N3 and N4. At this point, N3 is down"`,
    )
  })

  test('a failed get is not blamed on a replica that only refuses writes or that crashed after responding', () => {
    const refuse = { do: 'refuse', node: 'N1', count: 9 }
    const actions = [refuse, crash('N3'), crash('N4'), get(), crash('N1')]
    const { stuck } = quorumResult(quorumScenario(actions, { config: { r: 2 } }))
    expect(stuck[0]).toEqual({
      says: expect.stringContaining('N3'),
      remedy: [
        { do: 'recover', node: 'N1' },
        { do: 'recover', node: 'N3' },
        { do: 'recover', node: 'N4' },
        { do: 'get', client: 'reader', key: 'K14' },
      ],
    })
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The call get(K14) by the reader did not succeed, because no response arrived in time from N3 and N4. At this point, N3 is down"`,
    )
  })

  test('a failed put is blamed on the lost ack, not on a replica that acked and crashed later', () => {
    const dropped = { do: 'drop', message: 5, at_step: 2 }
    const actions = [put('V14'), dropped, crash('N3')]
    const { stuck } = quorumResult(quorumScenario(actions, { config: { w: 3 } }))
    expect(stuck[0].says).toContain('N1')
    expect(stuck[0].says).not.toContain('N3')
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The call put(K14, V14) by the writer did not succeed, because no acknowledgment arrived in time from N1"`,
    )
  })

  test('after a refusal and a lost ack, no sentence says that a replica lacks the value or did not reply', () => {
    const lesson = publicScenario('quorum-put-k14')
    const scenario = { ...lesson, actions: [...lesson.actions, { do: 'drop', message: 5, at_step: 3 }] }
    const { operations, replicas, stuck } = quorumResult(scenario)
    expect(operations[0]).toMatchObject({ status: 'unavailable', acks: ['N4'] })
    expect(replicas.K14).toMatchObject({ N1: { value: 'V14' }, N3: null })
    expect(narrationOf(scenario, { line: 'put.timeout' })).toMatchInlineSnapshot(
      `"The writer times out with only 1 of 2 acks, so put(K14, V14) is unavailable. Still, N4 stored the value, and N1 may have stored it too."`,
    )
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The call put(K14, V14) by the writer did not succeed, because N3 refused the write and no acknowledgment arrived in time from N1"`,
    )
  })

  test('the cause of a failure is what the client saw, not a fault that came later', () => {
    const refuse = (node) => ({ do: 'refuse', node, count: 1 })
    const causeOf = (actions, config = {}) => quorumResult(quorumScenario(actions, { config })).stuck[0].says
    expect({
      crashAfterRefusals: causeOf([refuse('N1'), refuse('N3'), put('V14'), crash('N4')]),
      crashAfterLoss: causeOf([put('V14'), { do: 'drop', message: 1, at_step: 1 }, crash('N1')], { w: 3 }),
      refusedWriteBack: causeOf([put('V14'), refuse('N1'), refuse('N3'), get()], { read: 'writeBack' }),
      silentWriteBack: causeOf([put('V14'), refuse('N1'), crash('N3'), get()], { read: 'writeBack' }),
      refusingLeader: causeOf([refuse('N1'), put('V14')], { scheme: 'leader' }),
    }).toMatchInlineSnapshot(`
      {
        "crashAfterLoss": "The call put(K14, V14) by the writer did not succeed, because no acknowledgment arrived in time from N1. At this point, N1 is down",
        "crashAfterRefusals": "The call put(K14, V14) by the writer did not succeed, because N1 and N3 refused the write",
        "refusedWriteBack": "The call get(K14) by the reader did not succeed, because N1 and N3 refused the write-back",
        "refusingLeader": "The call put(K14, V14) by the writer did not succeed, because the leader refused the write",
        "silentWriteBack": "The call get(K14) by the reader did not succeed, because N1 refused the write-back and no acknowledgment of the write-back arrived in time from N3. At this point, N3 is down",
      }
    `)
  })

  test('reports a client that crashed while waiting', () => {
    const { stuck } = quorumResult(quorumScenario([put('V14'), { ...crash('writer'), at_ms: 15 }]))
    expect(stuck[0].remedy[0]).toEqual({ do: 'recover', node: 'writer' })
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The call put(K14, V14) by the writer never returns, because writer is down"`,
    )
  })

  test('reports a hint whose home replica stays down', () => {
    const config = { hintedHandoff: true }
    const { stuck } = quorumResult(quorumScenario([crash('N3'), put('V14')], { config }))
    expect(stuck).toEqual([{ says: expect.stringContaining('N1'), remedy: [{ do: 'recover', node: 'N3' }] }])
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"Node N1 still holds the value V14 as a hint for replica N3, because N3 is down"`,
    )
  })

  test('no built-in quorum scenario ends with unfinished work', { tags: ['slow'] }, () => {
    for (const name of publicScenarioNames.filter((name) => name.startsWith('quorum-')))
      expect([name, quorumResult(publicScenario(name)).stuck]).toEqual([name, []])
  })
})

const NODES = ['N1', 'N3', 'N4']
/** Generates a crash, a refusal, or a network partition that leaves one replica on the client's side. */
const faultOf = (node) =>
  fc.constantFrom(
    crash(node),
    ...(node === 'writer'
      ? []
      : [
          { do: 'refuse', node, count: 2 },
          { do: 'partition', groups: [[node, 'writer'], NODES.filter((candidate) => candidate !== node)] },
        ]),
  )
const policy = fc.constantFrom(
  {},
  { hintedHandoff: true },
  { sloppy: true },
  { sloppy: true, hintedHandoff: true },
  { read: 'asyncRepair' },
  { read: 'writeBack' },
)
const inputs = fc.record({
  before: fc.constantFrom('N1', 'N3').chain(faultOf),
  during: fc.constantFrom('N4', 'writer').chain(faultOf),
  at_ms: fc.integer({ min: 1, max: 40 }),
  lost: fc.integer({ min: 1, max: 3 }),
  config: policy,
})

test('after any crash, refusal, loss or partition, unfinished work is reported and the suggested fixes complete it', {
  tags: ['slow'],
}, async () => {
  let stuckRuns = 0
  await fc.assert(
    fc.property(inputs, ({ before, during, at_ms, lost, config }) => {
      const actions = [before, put('V14'), { do: 'drop', message: lost, at_step: 2 }, { ...during, at_ms }, get()]
      const more = { config: { timeout_ms: 100, ...config } }
      const runWith = (remedies) => quorumResult(quorumScenario([...actions, ...remedies], more))
      let run = runWith([])
      const hasUnfinished = run.operations.some(({ status }) => status !== 'ok')
      expect(run.stuck.length > 0 || !hasUnfinished).toBe(true)
      if (run.stuck.length > 0) stuckRuns++
      const done = []
      while (run.stuck.length > 0 && done.length < 40) {
        done.push(...run.stuck[0].remedy)
        run = runWith(done)
      }
      expect(run.stuck).toEqual([])
    }),
    { seed: 1, numRuns: 150 },
  )
  expect(stuckRuns).toBeGreaterThan(50)
})
