import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict } from '../../../../src/engine/checker/property.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'

import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import {
  explainStaleRead,
  findWriteMissedByRead,
  formatStaleReadReason,
} from '../../../../src/labs/quorum/model/missedPut.ts'

import { quorumProperties } from '../../../../src/protocols/quorum/invariants/properties.ts'

import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { findSteps, recordedQuorum } from '../../protocols/quorum/support.ts'
import { layOutQuorumFrame } from './support.ts'

function at(scenario: Scenario, cursor: number) {
  const frame = recordedQuorum(scenario).frame(cursor)
  const shown = displayedOperationsAt(frame)

  return {
    ...shown,
    recording: frame.recording,
    missed: findWriteMissedByRead(frame, shown.get),
    marks: layOutQuorumFrame(scenario, frame),
  }
}

describe('a stale get', () => {
  const scenario = publicScenario('quorum-stale-read')

  test('is reported from the step at which it returns, with the missed write and the reason', () => {
    expect(at(scenario, 18).missed).toBeUndefined()
    const { get, missed, marks, recording } = at(scenario, 19)
    expect(missed).toMatchObject({ value: 'v2', acks: ['N2'], returnedStep: 14, isDropped: false })
    expect(get.answers).toMatchObject([{ from: 'N3', copy: { value: 'v1' } }])
    const reader = marks.cards.find(({ name }) => name === 'reader')
    expect(reader.tone).toBe('failed')
    expect(marks.replicas.filter((replica) => replica.missed)).toMatchObject([
      { name: 'N2', readStatus: 'answeredLate' },
    ])
    expect([
      formatStaleReadReason(missed),
      explainStaleRead(get, missed, recording),
      reader.outcome,
    ]).toMatchInlineSnapshot(`
      [
        "missed the write of v2",
        "The write of v2 completed on N2 at step 14. This later read used only N3, which did not have the value.",
        "v1 (stale)",
      ]
    `)
  })

  test.each([
    ['quorum-n3-alone-nil', 'V14'],
    ['quorum-sloppy', '1'],
  ])('%s: the get that returns NIL has missed the put of %s', (name, value) => {
    const nilScenario = publicScenario(name)
    const { get, missed, marks, recording } = at(nilScenario, findSteps(nilScenario, { milestone: 'getOk()' })[0].index)
    const reader = marks.cards.find((box) => box.name === 'reader')
    expect([missed.value, reader.tone]).toEqual([value, 'failed'])
    expect([explainStaleRead(get, missed, recording), reader.outcome]).toMatchSnapshot()
  })

  test('replicas that were updated later are not marked as missed: at step 29, N3 (which replied v1) and N4 hold v2', () => {
    const { marks } = at(scenario, 29)
    expect(marks.replicas.map(({ name, readStatus, age, missed }) => [name, readStatus ?? age, missed])).toEqual([
      ['N1', 'old', false],
      ['N2', 'answeredLate', true],
      ['N3', 'updatedSince', false],
      ['N4', 'updatedSince', false],
      ['N5', 'old', false],
    ])
    expect(marks.replicas.map(({ status }) => status)).toMatchInlineSnapshot(`
      [
        "old value",
        "late reply",
        "updated",
        "updated",
        "old value",
      ]
    `)
  })

  test('a put that was discarded because of clock skew is not shown on any replica', () => {
    const lost = publicScenario('quorum-lost-update')
    const { get, missed, marks, recording } = at(lost, recordedQuorum(lost).length)
    expect(missed).toMatchObject({ value: 'book+pen', returnedStep: 14, isDropped: true })
    expect(explainStaleRead(get, missed, recording)).toMatchInlineSnapshot(
      `"The write of book+pen completed at step 14, before this read began. It was discarded, because book has a later timestamp."`,
    )
    expect(marks.replicas.some(({ missed: is }) => is)).toBe(false)
  })

  test('the text names the step at which the put returned ok', () => {
    const recording = recordedQuorum(scenario)
    const { put, missed } = at(scenario, 19)
    const returned = (cursor: number) =>
      recording.frame(cursor).operations[(put?.id ?? 0) - 1]?.returned_us !== undefined
    const step = missed?.returnedStep ?? 0
    expect([returned(step - 1), returned(step)]).toEqual([false, true])
  })

  test.each(publicScenarioNames.filter((name) => name.startsWith('quorum-')))(
    '%s: exactly the gets that violate FreshReads are reported as stale',
    (name) => {
      const one = publicScenario(name)
      const recording = recordedQuorum(one)
      const fresh = quorumProperties.properties.findIndex((property) => property.name === 'FreshReads')
      let stale = false
      for (let cursor = 0; cursor <= recording.length; cursor++) {
        const frame = recording.frame(cursor)
        const isReported = findWriteMissedByRead(frame, displayedOperationsAt(frame).get) !== undefined
        stale ||= isReported
        expect(outcomeOfVerdict(frame.verdicts[fresh]) === 'violated', `step ${cursor}`).toBe(stale)
      }
    },
  )
})
