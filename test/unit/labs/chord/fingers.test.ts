import { describe, expect, test } from 'vitest'
import type { Frame } from '../../../../src/engine/record/frame.ts'
import { layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import {
  buildFingerRows,
  formatFingerStartFormula,
  groupFingersByTarget,
} from '../../../../src/labs/chord/model/fingerRows.ts'
import { getRingMarkSizes } from '../../../../src/labs/dht/ring/ringSizes.ts'
import type { ChordConfig } from '../../../../src/protocols/chord/config.ts'
import type { ChordState } from '../../../../src/protocols/chord/messages.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'

const TOGGLES = { keys: true, ownership: true, pointers: false, route: true, fingers: true } as const

function opened(name: string) {
  const scenario = publicScenario(name)
  const recording = recordedChord(scenario)
  const { bits } = scenario.config as ChordConfig
  const layout = { centre: { x: 400, y: 300 }, radius: 220, size: 2 ** bits, sizes: getRingMarkSizes({ zoom: 1 }) }
  const rowsOf = (frame: Frame<ChordState>, id: number) =>
    buildFingerRows(id, frame.state(id) as ChordState, getDisplayedStepDetails(frame), bits)
  const marksOf = (frame: Frame<ChordState>, id: number | undefined) =>
    layOutChordRing(frame, getDisplayedStepDetails(frame), layout, id, TOGGLES)
  return { recording, bits, rowsOf, marksOf }
}

describe('finger tables on the page', () => {
  test('C4 (CS162 slide 29): every entry in the table of node 80 matches the slide', () => {
    const { recording, bits, rowsOf } = opened('chord-fingers-80')
    const rows = rowsOf(recording.frame(recording.length), 80)
    expect(
      rows.map((row) => [row.i, `${formatFingerStartFormula(80, row.i, bits)} = ${row.start}`, row.end, row.after]),
    ).toEqual([
      [0, '80 + 1 = 81', 82, 96],
      [1, '80 + 2 = 82', 84, 96],
      [2, '80 + 4 = 84', 88, 96],
      [3, '80 + 8 = 88', 96, 96],
      [4, '80 + 16 = 96', 112, 96],
      [5, '80 + 32 = 112', 16, 112],
      [6, '144 mod 128 = 16', 80, 20],
    ])
    // The last step sets only the last entry.
    expect(rows.filter(({ before, after }) => before !== after).map(({ i }) => i)).toEqual([6])
  })

  test('entries that point to the same node share one line, and the changed entry is highlighted', () => {
    const { recording, marksOf, rowsOf } = opened('chord-fingers-80')
    const { fingers } = marksOf(recording.frame(recording.length), 80)
    expect(groupFingersByTarget(rowsOf(recording.frame(recording.length), 80))).toMatchObject([
      { first: 0, last: 4 },
      { first: 5, last: 5 },
      { first: 6, last: 6 },
    ])
    expect(fingers.map(({ to, tone }) => [to, tone])).toEqual([
      [96, 'plain'],
      [112, 'plain'],
      [20, 'new'],
    ])
    expect(fingers.map(({ label }) => label).join('; ')).toMatchInlineSnapshot(`"fingers 0 to 4; finger 5; finger 6"`)
  })

  test('fingers that have not been set yet are not drawn', () => {
    const { recording, rowsOf, marksOf } = opened('chord-fingers-80')
    const joined = recording.frame(4)
    expect(rowsOf(joined, 80).every(({ after }) => after === undefined)).toBe(true)
    expect(marksOf(joined, 80).fingers).toEqual([])
  })

  test('the fingers of 8 in the ring of Stoica et al. 2003 (figure 4) are 14, 14, 14, 21, 32, 42', () => {
    const { recording, rowsOf, marksOf } = opened('chord-lookup-54')
    const frame = recording.frame(0)
    expect(rowsOf(frame, 8).map(({ after }) => after)).toEqual([14, 14, 14, 21, 32, 42])
    expect(groupFingersByTarget(rowsOf(frame, 8)).map(({ first, last }) => [first, last])).toEqual([
      [0, 2],
      [3, 3],
      [4, 4],
      [5, 5],
    ])
    // No fingers are drawn without a selected node.
    expect(marksOf(frame, undefined).fingers).toEqual([])
    expect(marksOf(frame, 8).fingers.map(({ to }) => to)).toEqual([14, 21, 32, 42])
  })

  test('a crashed node has no fingers in the figure', () => {
    const { recording, marksOf } = opened('chord-replicas-15')
    expect(marksOf(recording.frame(recording.length), 15).fingers).toEqual([])
    expect(marksOf(recording.frame(recording.length), 20).fingers).not.toEqual([])
  })
})
