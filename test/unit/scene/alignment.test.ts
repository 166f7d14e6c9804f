import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { align, type Parts, partsOf } from '../../../src/scene/alignment.ts'
import { chordScenario, publicScenario, recordedChord } from '../../support/scenarios.ts'

/** Runs of one script: for each run and part, how many steps; numbered through, with gaps for routine. */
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

function numbered(gaps: readonly (readonly number[])[]): Parts {
  let step = 0
  return gaps.map((part) =>
    part.map((gap) => {
      step += gap
      return step
    }),
  )
}

const positions = (length: number) => Array.from({ length: length + 1 }, (_, position) => position)

describe('one timeline for runs of one script', () => {
  test('each run comes by each of its stops once, in order, from the start to its end', () => {
    fc.assert(
      fc.property(runs, (found) => {
        const aligned = align(found)
        found.forEach((parts, run) => {
          const cursors = positions(aligned.length).map((position) => aligned.cursorAt(run, position))
          const distinct = cursors.filter((cursor, i) => cursor !== cursors[i - 1])
          expect(distinct).toEqual([0, ...parts.flat()])
        })
      }),
    )
  })

  test('no position is without a step of some run', () => {
    fc.assert(
      fc.property(runs, (found) => {
        const aligned = align(found)
        for (const position of positions(aligned.length).slice(1)) {
          const moves = found.map((_, run) => aligned.cursorAt(run, position) - aligned.cursorAt(run, position - 1))
          expect(Math.max(...moves)).toBeGreaterThan(0)
        }
      }),
    )
  })

  test('before an action begins, every run has done all that came before it, and nothing of it', () => {
    fc.assert(
      fc.property(runs, (found) => {
        const aligned = align(found)
        aligned.starts.forEach((start, part) => {
          found.forEach((parts, run) => {
            expect(aligned.cursorAt(run, start)).toBe(parts.slice(0, part).flat().at(-1) ?? 0)
          })
        })
      }),
    )
  })

  test('a run waits exactly where it has nothing left of the action', () => {
    fc.assert(
      fc.property(runs, (found) => {
        const aligned = align(found)
        for (const position of positions(aligned.length).slice(1)) {
          found.forEach((_, run) => {
            const moved = aligned.cursorAt(run, position) !== aligned.cursorAt(run, position - 1)
            expect(aligned.waitsAt(run, position)).toBe(!moved)
          })
        }
      }),
    )
  })

  test('the position of a step is the first that shows it', () => {
    fc.assert(
      fc.property(runs, (found) => {
        const aligned = align(found)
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

  test('three runs: the longest of an action sets how long it takes', () => {
    const aligned = align([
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
    const parts = partsOf(recording, scenario.actions)
    expect(parts.map((part) => part.length)).toEqual([0, 9, 4, 4, 8, 4, 4, 1, 1, 3, 3])
    expect(parts.slice(1).map((part) => recording.step(part[0] as number)?.kind)).toEqual(
      scenario.actions.map(({ do: verb }) => (verb === 'fail' ? 'crash' : 'command')),
    )
    const stops = recording.steps.filter((step) => recording.stopAfter(step.index - 1) === step.index)
    expect(parts.flat()).toEqual(stops.map(({ index }) => index))
  })

  test('an action of all nodes is one part, and so are rounds of maintenance', () => {
    const scenario = chordScenario([
      { do: 'stabilize', node: 'all' },
      { do: 'maintain', rounds: 2 },
    ])
    const parts = partsOf(recordedChord(scenario), scenario.actions)
    expect(parts.map((part) => part.length)).toEqual([0, 8 * 4, 118])
  })

  test('an action by hand belongs to the part in which it happens', () => {
    const scenario = publicScenario('chord-lost-notify')
    const recording = recordedChord(scenario)
    const parts = partsOf(recording, scenario.actions)
    const dropped = recording.steps.find(({ kind }) => kind === 'drop')?.index
    expect(parts.length).toBe(1 + 4)
    expect(parts[2]).toContain(dropped)
  })

  test('routine is no stop', () => {
    const scenario = chordScenario([{ do: 'lookup', from: 4, key: 37 }], {
      config: { maintenance: { stabilize_ms: 20 } },
      until_ms: 200,
    })
    const recording = recordedChord(scenario)
    const stops = partsOf(recording, scenario.actions).flat()
    expect(stops.length).toBeLessThan(recording.length)
    expect(stops.every((stop) => recording.stopAfter(stop - 1) === stop)).toBe(true)
  })
})
