import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict } from '../../../../src/engine/checker/property.ts'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { StepStream } from '../../../../src/engine/record/stepStream.ts'
import { inapplicableChordInvariantNames } from '../../../../src/labs/chord/model/hiddenProperties.ts'
import {
  chordMilestones,
  JOIN_COMPLETE_MILESTONE,
  JOINED_WITH_STALE_FINGERS_MILESTONE,
  REPAIRED_WITH_STALE_FINGERS_MILESTONE,
  RING_STABILIZED_MILESTONE,
} from '../../../../src/narration/chord/milestones.ts'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { FingerCorrectnessTracker } from '../../../../src/protocols/chord/checks/fingerTracker.ts'
import { CircularIdSet } from '../../../../src/protocols/chord/checks/idCircle.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { upgradeKeySteps } from '../../../../src/upgrade/upgradeFile.ts'
import { chordResult, chordRun, chordScenario, recordedChord } from '../../../support/scenarios.ts'

const RING = { bits: 5, nodes: [2, 5, 10, 13, 17, 22, 24, 29], routing: 'finger' }
const INDEX = narratedChordProtocol.suite.properties.findIndex(({ name }) => name === 'FingersCorrect')

const afterJoin = (rounds: number, config = {}, later = []) =>
  chordScenario([{ do: 'join', node: 8, via: 2 }, { do: 'maintain', rounds }, ...later], {
    config: { ...RING, ...config },
  })

describe('FingersCorrect', () => {
  test('is violated in an ideal ring with one stale finger', () => {
    const { properties, node } = chordResult(afterJoin(2))
    // Finger 2 of node 2 starts at 6, so it should point to node 8.
    expect(node(2).fingers[2]).toBe(10)
    expect(properties).toMatchObject({ Ideal: 'holds', FingersCorrect: 'violated' })
    const recording = recordedChord(afterJoin(2))
    expect(recording.frame(recording.length).verdicts[INDEX].where).toContain(2)
  })

  test('holds after one more round', () => {
    expect(chordResult(afterJoin(3)).properties.FingersCorrect).toBe('holds')
  })

  test.each([
    [
      'nodes join, crash, recover and leave',
      afterJoin(3, { successors: 3 }, [
        { do: 'crash', node: 29 },
        { do: 'recover', node: 29 },
        { do: 'leave', node: 2 },
        { do: 'maintain', rounds: 2 },
      ]),
    ],
    [
      'a ring grows from one node and shrinks again',
      chordScenario(
        [
          { do: 'create', node: 3 },
          { do: 'maintain', rounds: 1 },
          { do: 'join', node: 20, via: 3 },
          { do: 'maintain', rounds: 3 },
          { do: 'leave', node: 3 },
          { do: 'maintain', rounds: 1 },
        ],
        { config: { ...RING, nodes: [] } },
      ),
    ],
  ])('matches its definition at every step while %s', (_, scenario) => {
    const recording = recordedChord(scenario)
    const expected = recording.steps.map(({ index }) => {
      const frame = recording.frame(index)
      const live = frame.addresses.filter((id) => frame.status(id) === 'up').toSorted((a, b) => a - b)
      const isCorrect = (id: number) =>
        [1, 2, 4, 8, 16].every((distance, i) => frame.state(id).fingers[i] === findKeyOwner((id + distance) % 32, live))
      return live.every(isCorrect) ? 'holds' : 'violated'
    })
    expect(new Set(expected).size).toBe(2)
    expect(recording.steps.map(({ verdicts }) => outcomeOfVerdict(verdicts[INDEX]))).toEqual(expected)
  })

  test('a crash among 1,024 nodes rechecks only the tables that point to the crashed node', () => {
    const config = { bits: 16, nodes: { count: 1024, placement: 'even' } }
    const { kernel } = chordRun(chordScenario([], { config }))
    const live = new CircularIdSet(kernel.addresses)
    const tracker = new FingerCorrectnessTracker(kernel, live, config.bits)
    const checked = []
    // The check of a table begins with the node's successor.
    live.after = (id) => {
      checked.push(id)
      return live.atOrAfter(id + 1)
    }
    kernel.execute({ do: 'crash', node: 0 })
    live.delete(0)
    tracker.update([0])
    expect(tracker.areAllCorrect).toBe(false)
    expect(checked.toSorted((a, b) => b - a)).toEqual(Array.from({ length: 10 }, (_, i) => 2 ** 16 - 64 * 2 ** i))
  })

  test('is listed on the page only if lookups use fingers', () => {
    expect(inapplicableChordInvariantNames({ routing: 'finger' })).not.toContain('FingersCorrect')
    expect(inapplicableChordInvariantNames({ routing: 'successor' })).toContain('FingersCorrect')
  })

  test('is the only property for which the model checker runs fix_fingers', () => {
    const verbs = (property: string) =>
      narratedChordProtocol.checking
        ?.modelCheckSpec(afterJoin(1), property, { timeouts: 0 })
        .may.map((action) => action.do)
    expect(verbs('FingersCorrect')).toEqual(['stabilize', 'fixFingers'])
    expect(verbs('Ideal')).toEqual(['stabilize'])
  })
})

describe('the milestones of a repair', () => {
  const lastMilestone = (scenario) => recordedChord(scenario).milestones.at(-1)

  test('an ideal ring with a stale finger is not labeled as repaired, but stored key steps still resolve to that step', async () => {
    const recording = recordedChord(afterJoin(2))
    const last = recording.milestones.at(-1)
    expect(last).toMatchObject(JOINED_WITH_STALE_FINGERS_MILESTONE)
    expect(last.label).not.toBe(chordMilestones.ringRepaired().label)
    const { beats: stored } = await upgradeKeySteps({
      ...afterJoin(2),
      beats: [{ at: last.id }, { at: 'ring repaired' }],
    })
    expect(findStepNumbersOfKeySteps(recording, stored, false)).toEqual([last.step, last.step])
  })

  test('the ring is labeled as repaired when the last finger is corrected', () => {
    const recording = recordedChord(afterJoin(3))
    const { index } = recording.steps.find(({ verdicts }) => verdicts[INDEX].holds)
    expect(recording.milestones.at(-1)).toMatchObject({ ...chordMilestones.fingersRepaired(), step: index })
  })

  test.each([
    ['crash', chordMilestones.ringRepaired()],
    ['leave', RING_STABILIZED_MILESTONE],
  ])('stabilization counts as a repair only after a crash (%s)', (verb, expected) => {
    const later = [
      { do: verb, node: 8 },
      { do: 'maintain', rounds: 4 },
    ]
    expect(lastMilestone(afterJoin(3, { routing: 'successor', successors: 2 }, later))).toMatchObject(expected)
  })

  test('after a departure, an ideal ring can still have stale fingers', () => {
    const later = [{ do: 'leave', node: 8 }]
    expect(lastMilestone(afterJoin(3, {}, later))).toMatchObject(REPAIRED_WITH_STALE_FINGERS_MILESTONE)
  })

  test('stale fingers do not matter if lookups follow successors', () => {
    expect(lastMilestone(afterJoin(2, { routing: 'successor' }))).toMatchObject(JOIN_COMPLETE_MILESTONE)
    expect(lastMilestone(afterJoin(3, { routing: 'successor' }))).toMatchObject(JOIN_COMPLETE_MILESTONE)
  })

  test.each(['finger', 'successor'])('a later crash replaces the repair as the last milestone (%s)', (routing) => {
    expect(lastMilestone(afterJoin(3, { routing }, [{ do: 'crash', node: 8 }])).id).toBe('crash(8)')
  })

  test('a node that recovers after the ring has closed without it makes another repair necessary', () => {
    const later = [
      { do: 'crash', node: 8 },
      { do: 'maintain', rounds: 4 },
      { do: 'recover', node: 8 },
    ]
    expect(lastMilestone(afterJoin(3, { successors: 2 }, later)).id).toBe('repairNeeded()')
  })

  test('a trace has the same milestones as a recording', () => {
    const scenario = afterJoin(3, {}, [{ do: 'crash', node: 8 }])
    const stream = new StepStream(narratedChordProtocol, scenario)
    const { steps } = recordedChord(scenario)
    expect(steps.map(() => stream.next().step.milestone)).toEqual(steps.map(({ milestone }) => milestone))
  })
})
