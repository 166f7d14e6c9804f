import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict } from '../../../../src/engine/checker/property.ts'
import { historyOperationsOfKey, keysUsedInRecording } from '../../../../src/labs/quorum/history/historyOperations.ts'
import {
  buildOperationHistoryShapes,
  layOutOperationHistory,
  selectVisibleOperations,
} from '../../../../src/labs/quorum/history/historyShapes.ts'
import { describeOperationInHistory } from '../../../../src/labs/quorum/history/historyText.ts'
import { linearizabilityVerdictAt } from '../../../../src/labs/quorum/history/keyVerdict.ts'
import { quorumProperties } from '../../../../src/protocols/quorum/invariants/properties.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { get, put, quorumScenario, recordedQuorum } from '../../protocols/quorum/support.ts'

const recordedName = (name: string) => recordedQuorum(publicScenario(name))

/** Returns the history of the first key after `cursor` steps. By default, uses the end of the run. */
function at(recording: ReturnType<typeof recordedName>, cursor = recording.length) {
  const [key = ''] = keysUsedInRecording(recording)
  const operations = historyOperationsOfKey(recording, key)
  const verdict = linearizabilityVerdictAt(recording, key, cursor)
  const layout = layOutOperationHistory(operations, 320, (text) => text.length * 8)
  return {
    operations,
    verdict,
    marks: buildOperationHistoryShapes(operations, layout, verdict, cursor, (one, standing) =>
      describeOperationInHistory(one, standing, recording),
    ),
  }
}

describe('the verdict at a step', () => {
  const propertyIndex = quorumProperties.properties.findIndex(({ name }) => name === 'Linearizable')

  test.each(publicScenarioNames.filter((name) => name.startsWith('quorum-')))(
    '%s: a key is not linearizable exactly when the property is violated',
    (name) => {
      const recording = recordedName(name)
      for (let cursor = 0; cursor <= recording.length; cursor++) {
        const verdicts = keysUsedInRecording(recording).map(
          (key) => linearizabilityVerdictAt(recording, key, cursor).linearizable,
        )
        const outcome = outcomeOfVerdict(recording.frame(cursor).verdicts[propertyIndex])
        expect(verdicts.includes(false), `step ${cursor}`).toBe(outcome === 'violated')
      }
    },
  )

  test('put(1) [0,100], get → 1 [10,30] and get → NIL [40,90] form a violation once the second get returns', () => {
    const recording = recordedName('quorum-new-then-old')
    const { operations, verdict } = at(recording)
    expect(verdict).toEqual({ linearizable: false, violation: [1, 2, 3], since: 17 })
    expect(operations.map(({ client, verb, value }) => [client, verb, value])).toEqual([
      ['writer', 'put', '1'],
      ['alice', 'get', '1'],
      ['bob', 'get', null],
    ])
    expect(
      operations.map((operation) => describeOperationInHistory(operation, 'ok', recording)),
    ).toMatchInlineSnapshot(`
      [
        "writer: put 1, called at step 1, returned at step 18",
        "alice: get → 1, called at step 5, returned at step 10",
        "bob: get → NIL, called at step 11, returned at step 17",
      ]
    `)
    expect(describeOperationInHistory(operations[2], 'pending', recording)).toMatchInlineSnapshot(
      `"bob: get, called at step 11, still pending"`,
    )
    expect(operations).toMatchObject([{ call: 1, end: 18 }, {}, { call: 11, end: 17 }])
    expect(at(recording, 16).verdict.linearizable).toBe(true)
  })

  test('an operation’s steps are numbered like the counter, which skips background events', () => {
    const { operations } = at(recordedName('quorum-new-then-old'))
    const everySecondStep = { timelinePositionOf: (step) => step / 2, stopAt: (number) => 2 * number }
    expect(
      describeOperationInHistory(operations[1], 'ok', everySecondStep)
        .match(/[\d.]+/g)
        .slice(-2),
    ).toEqual(['2.1', '5'])
  })

  test('a violation keeps the same operations, whichever step is viewed first', () => {
    const recording = recordedName('quorum-stale-read')
    const forward = recording.steps.map(({ index }) => at(recording, index).verdict)
    const again = recordedName('quorum-stale-read')
    const backward = again.steps.map(({ index }) => index).toReversed()
    expect(backward.map((index) => at(again, index).verdict)).toEqual(forward.toReversed())
    const broken = forward.filter(({ linearizable }) => linearizable === false)
    expect(new Set(broken.map((item) => JSON.stringify(item))).size).toBe(1)
  })
})

describe('the history diagram', () => {
  test('with write-back, each operation has a linearization point within its interval, in order', () => {
    const { marks } = at(recordedName('quorum-write-back'))
    const points = marks.operations.map(({ point, x1, x2 }) => {
      expect(point?.x).toBeGreaterThanOrEqual(x1)
      expect(point?.x).toBeLessThanOrEqual(x2)
      return point
    })
    expect(points.map((point) => point?.number)).toEqual([1, 2, 3])
    const xs = points.map((point) => point?.x ?? Number.NaN)
    expect(xs).toEqual(xs.toSorted((a, b) => a - b))
    expect(marks.operations.some(({ violates }) => violates)).toBe(false)
  })

  test('a non-linearizable history has no points, and marks only the smallest violating set', () => {
    const { marks } = at(recordedName('quorum-stale-read'))
    expect(marks.operations.map(({ violates }) => violates)).toEqual([true, true, true, false, false])
    expect(marks.operations.every(({ point }) => point === undefined)).toBe(true)
  })

  test('a pending operation ends at the cursor, and pending and future operations show no result', () => {
    const recording = recordedName('quorum-new-then-old')
    const { marks, operations } = at(recording, 8)
    expect(marks.operations.map(({ status }) => status)).toEqual(['pending', 'pending', 'future'])
    expect(marks.operations.map(({ label }) => label)).toEqual(operations.map(({ asked }) => asked))
    expect(marks.operations.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "put 1",
        "get",
        "get",
      ]
    `)
    expect(marks.operations[0]?.x2).toBe(marks.now)
    expect(marks.operations[2]?.x1).toBeGreaterThan(marks.now)
  })

  test('intervals keep their positions at every step', () => {
    const recording = recordedName('quorum-put-at-3-get-at-3')
    const positions = recording.steps.map(({ index }) =>
      at(recording, index).marks.operations.map(({ id, x1, y }) => [id, x1, y]),
    )
    expect(new Set(positions.map((position) => JSON.stringify(position))).size).toBe(1)
  })

  test('the line of a failed put continues to the cursor, because the put may still take effect', () => {
    const refuse = (node: string) => ({ do: 'refuse', node, count: 1 })
    const recording = recordedQuorum(quorumScenario([refuse('N1'), refuse('N3'), put('a'), get(['N4', 'N1'])]))
    const { marks, verdict } = at(recording)
    expect(marks.operations.map(({ status }) => status)).toEqual(['unknown', 'ok'])
    expect(marks.operations.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "put a failed",
        "get → a",
      ]
    `)
    expect(marks.operations[0]?.tailTo).toBe(marks.now)
    expect(verdict).toEqual({ linearizable: true, order: [1, 2] })
    expect(marks.operations.map(({ point }) => point?.number)).toEqual([1, 2])
  })

  test('a long history shows only the operations near the cursor and those in the violation', () => {
    const many = Array.from({ length: 100 }, (_, i) => ({
      id: i + 1,
      client: 'a',
      key: 'k',
      verb: 'put' as const,
      value: `v${i}`,
      call: 2 * i + 1,
      end: 2 * i + 2,
      ok: true,
      asked: '',
      label: '',
    }))
    const ids = (cursor: number, violation: number[] = []) =>
      selectVisibleOperations(many, { linearizable: false, violation, since: 0 }, cursor).map(({ id }) => id)
    expect([ids(0).length, ids(0)[0], ids(200)[0]]).toEqual([60, 1, 41])
    expect(ids(150)).toContain(75)
    expect(ids(150)).toContain(87)
    expect(ids(200, [3])[0]).toBe(3)
    const fitting = selectVisibleOperations(many, { linearizable: false, violation: [3, 5], since: 0 }, 200, 12)
    expect(fitting.map(({ id }) => id)).toEqual([3, 5, ...ids(200).slice(-10)])
    expect(selectVisibleOperations(many.slice(0, 60), { linearizable: true, order: [] }, 0)).toHaveLength(60)
  })
})
