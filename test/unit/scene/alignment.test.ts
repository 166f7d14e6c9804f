import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  alignRunsOnSharedTimeline,
  groupStepsByScenarioAction,
  type StepsGroupedByAction,
} from '../../../src/scene/timeline/runAlignment.ts'
import { chordScenario, publicScenario, recordedChord } from '../../support/scenarios.ts'

/**
 * Generates runs of one script. Each run has a random number of steps per part, numbered consecutively with gaps for
 * background events.
 */
const runs = fc
  .integer({ min: 0, max: 6 })
  .chain((parts) =>
    fc.array(
      fc.array(fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 5 }), {
        minLength: parts,
        maxLength: parts,
      }),
      { minLength: 1, maxLength: 3 },
    ),
  )
  .map((all) => all.map(numbered))

function numbered(gaps: readonly (readonly number[])[]): StepsGroupedByAction {
  let step = 0
  return gaps.map((part) =>
    part.map((gap) => {
      step += gap
      return step
    }),
  )
}

const positions = (length: number) => Array.from({ length: length + 1 }, (_, position) => position)

describe('a shared timeline for several runs of one script', () => {
  test('each run visits each of its stops once, in order', async () => {
    await fc.assert(
      fc.property(runs, (found) => {
        const aligned = alignRunsOnSharedTimeline(found)
        found.forEach((parts, run) => {
          const cursors = positions(aligned.length).map((position) => aligned.cursorAt(run, position))
          const distinct = cursors.filter((cursor, i) => cursor !== cursors[i - 1])
          expect(distinct).toEqual([0, ...parts.flat()])
        })
      }),
    )
  })

  test('at every position, at least one run takes a step', async () => {
    await fc.assert(
      fc.property(runs, (found) => {
        const aligned = alignRunsOnSharedTimeline(found)
        for (const position of positions(aligned.length).slice(1)) {
          const moves = found.map((_, run) => aligned.cursorAt(run, position) - aligned.cursorAt(run, position - 1))
          expect(Math.max(...moves)).toBeGreaterThan(0)
        }
      }),
    )
  })

  test('at the start of an action, every run has finished the earlier actions and has not begun this action', async () => {
    await fc.assert(
      fc.property(runs, (found) => {
        const aligned = alignRunsOnSharedTimeline(found)
        aligned.starts.forEach((start, part) => {
          found.forEach((parts, run) => {
            expect(aligned.cursorAt(run, start)).toBe(parts.slice(0, part).flat().at(-1) ?? 0)
          })
        })
      }),
    )
  })

  test('a run waits exactly when it has no steps left in the current action', async () => {
    await fc.assert(
      fc.property(runs, (found) => {
        const aligned = alignRunsOnSharedTimeline(found)
        for (const position of positions(aligned.length).slice(1)) {
          found.forEach((_, run) => {
            const moved = aligned.cursorAt(run, position) !== aligned.cursorAt(run, position - 1)
            expect(aligned.isWaitingAt(run, position)).toBe(!moved)
          })
        }
      }),
    )
  })

  test('the position of a step is the first position that shows the step', async () => {
    await fc.assert(
      fc.property(runs, (found) => {
        const aligned = alignRunsOnSharedTimeline(found)
        found.forEach((parts, run) => {
          for (const stop of parts.flat()) {
            const position = aligned.positionOf(run, stop)
            expect(aligned.cursorAt(run, position)).toBe(stop)
            expect(aligned.cursorAt(run, position - 1)).toBeLessThan(stop)
          }
        })
      }),
    )
  })

  test('with three runs, each action lasts as long as in the longest run', () => {
    const aligned = alignRunsOnSharedTimeline([
      [[], [1, 2, 3], [4]],
      [[], [1], [2, 3]],
      [[], [], [1]],
    ])
    expect([aligned.length, aligned.starts]).toEqual([5, [0, 0, 3]])
    expect(positions(5).map((at) => [0, 1, 2].map((run) => aligned.cursorAt(run, at)))).toEqual([
      [0, 0, 0],
      [1, 1, 0],
      [2, 1, 0],
      [3, 1, 0],
      [4, 2, 1],
      [4, 3, 1],
    ])
    expect(positions(5).map(aligned.partAt)).toEqual([0, 1, 1, 1, 2, 2])
  })
})

describe('the parts of a run', () => {
  test('Zave, figure "AtMostOneRing": each of the ten actions begins a part with its command', () => {
    const scenario = publicScenario('chord-broken-two-rings')
    const recording = recordedChord(scenario)
    const parts = groupStepsByScenarioAction(recording, scenario.actions)
    expect(parts.map((part) => part.length)).toEqual([0, 9, 4, 4, 8, 4, 4, 1, 1, 3, 3])
    expect(parts.slice(1).map((part) => recording.step(part[0] as number)?.kind)).toEqual(
      scenario.actions.map(({ do: verb }) => (verb === 'crash' ? 'crash' : 'command')),
    )
    const stops = recording.steps.filter((step) => recording.stopAfter(step.index - 1) === step.index)
    expect(parts.flat()).toEqual(stops.map(({ index }) => index))
  })

  test('an action on all nodes is one part, and so are several rounds of maintenance', () => {
    const scenario = chordScenario([
      { do: 'stabilize', node: 'all' },
      { do: 'maintain', rounds: 2 },
    ])
    const parts = groupStepsByScenarioAction(recordedChord(scenario), scenario.actions)
    expect(parts.map((part) => part.length)).toEqual([0, 8 * 4, 118])
  })

  test('a user action belongs to the part in which it happens', () => {
    const scenario = publicScenario('chord-lost-notify')
    const recording = recordedChord(scenario)
    const parts = groupStepsByScenarioAction(recording, scenario.actions)
    const dropped = recording.steps.find(({ kind }) => kind === 'drop')?.index
    expect(parts.length).toBe(1 + 4)
    expect(parts[2]).toContain(dropped)
  })

  test('background events are not stops', () => {
    const scenario = chordScenario([{ do: 'lookup', from: 4, key: 37 }], {
      config: { maintenance: { stabilize_ms: 20 } },
      until_ms: 200,
    })
    const recording = recordedChord(scenario)
    const stops = groupStepsByScenarioAction(recording, scenario.actions).flat()
    expect(stops.length).toBeLessThan(recording.length)
    expect(stops.every((stop) => recording.stopAfter(stop - 1) === stop)).toBe(true)
  })
})
