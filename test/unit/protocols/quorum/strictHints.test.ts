import { describe, expect, test } from 'vitest'
import { narrationOf, put, quorumResult, quorumScenario, replicaValues } from './support.ts'

const crash = { do: 'crash', node: 'N3' }
const recoverAndWait = [
  { do: 'recover', node: 'N3' },
  { do: 'advance', seconds: 5 },
]
const withHints = (w: number) => ({ config: { w, r: 1, hintedHandoff: true } })

describe('hinted handoff in a strict quorum (Cassandra), where a hint does not count as an ack', () => {
  test('the put is unavailable, and the replica that was down gets the value later', () => {
    const scenario = quorumScenario([crash, put('V14'), ...recoverAndWait], withHints(3))
    const run = quorumResult(scenario)
    expect(run.operations[0]).toMatchObject({ status: 'unavailable', acks: ['N1', 'N4'] })
    expect(replicaValues(run, 'K14')).toEqual({ N1: 'V14', N3: 'V14', N4: 'V14' })
    expect(run.hints).toEqual([])
    expect([
      narrationOf(scenario, { milestone: 'putHint()' }),
      narrationOf(scenario, { line: 'put.hint', from: 'N1', message: 'ack' }),
      narrationOf(scenario, { milestone: 'handoffDone(N3)', node: 'N1' }),
    ]).toMatchInlineSnapshot(`
      [
        "The writer gets no acknowledgment from N3 in time. It asks replica N1 to store the value V14 as a hint.",
        "The writer learns that replica N1 stores a hint for N3. The quorum is not sloppy, so a hint does not count toward W.",
        "Node N1 deletes the hint, because replica N3 has acknowledged the value V14. The hinted handoff is complete.",
      ]
    `)
  })

  test('a put that has already returned ok also leaves a hint', () => {
    const run = quorumResult(quorumScenario([crash, put('V14'), ...recoverAndWait], withHints(2)))
    expect(run.operations[0]).toMatchObject({ status: 'ok', acks: ['N1', 'N4'] })
    expect(replicaValues(run, 'K14').N3).toBe('V14')
  })

  test('if all replicas have acked, no hint is stored and the run ends without waiting', () => {
    const run = quorumResult(quorumScenario([put('V14')], withHints(2)))
    expect(run.time_us).toBeLessThan(200_000)
  })
})
