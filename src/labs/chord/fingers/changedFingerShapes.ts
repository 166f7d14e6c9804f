import { greatest } from 'd3-array'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { clipCurve } from '../../../scene/graphics/camera.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { ringPointAtId, unitVectorTowardRingId } from '../../../scene/graphics/ringGeometry.ts'
import { curveAcrossRing } from '../../dht/ring/ringPointers.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../dht/ring/ringSizes.ts'
import type { CaptionOptions } from '../layout/captionPlacement.ts'
import type { FingerArrow } from '../layout/fingerArrows.ts'
import { createRingNodeRadiusGetter } from '../layout/nodeShapes.ts'
import type { RingMeasurements } from '../layout/ringMeasurements.ts'
import type { ChordRingShapes } from '../layout/ringShapes.ts'
import { type FingerIndexRange, formatFingerNumberRange, getFirstFingerNumber } from '../model/fingerRows.ts'
import { isShallowEqualList } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { FingerOfRun, TableOfRun } from './allFingers.ts'
import type { MovedRange } from './movedRanges.ts'

/** Consecutive fingers of one node that have changed in the same way. They share their arrows. */
export interface FingerChange extends FingerIndexRange {
  readonly from: DhtId
  readonly to: DhtId
  readonly old: DhtId | null
  readonly starts: readonly DhtId[]
  readonly isChanging: boolean
}

/** The arrows of more changes would fill the ring, unless they fan out from one node. */
const MAX_CHANGES_OF_SEVERAL_NODES = 3
const MAX_LISTED_STARTS = 3

function groupChanges(from: DhtId, fingers: readonly FingerOfRun[]): FingerChange[] {
  const changes: FingerChange[] = []
  fingers.forEach(({ start, node: to, old, isChanging = false }, i) => {
    if (old === undefined || to === undefined) return
    const open = changes.at(-1)
    if (open?.last === i - 1 && open.to === to && open.old === old)
      changes[changes.length - 1] = { ...open, last: i, starts: [...open.starts, start] }
    else changes.push({ from, to, old, first: i, last: i, starts: [start], isChanging })
  })
  return changes
}

function findLatestFingerChange({ recording, cursor }: ChordFrame, id: DhtId): number {
  let step = cursor
  const fingersAt = (at: number) => recording.stateAt(id, at)?.fingers ?? []
  while (step > 0 && isShallowEqualList(fingersAt(step - 1), fingersAt(cursor))) step--
  return step
}

/** Returns the changes to draw: all of them if they are few, and otherwise those of the node that changed last. */
export function chooseFingerChanges(frame: ChordFrame, tables: readonly TableOfRun[]): FingerChange[] {
  const byNode = tables.map(({ id, fingers }) => groupChanges(id, fingers)).filter(({ length }) => length > 0)
  const all = byNode.flat()
  if (byNode.length <= 1 || all.length <= MAX_CHANGES_OF_SEVERAL_NODES) return all
  return greatest(byNode, ([change]) => findLatestFingerChange(frame, change?.from as DhtId)) ?? []
}

export function layOutChangedFingers(
  { viewport: { layout, box }, nodes }: ChordRingShapes,
  frame: ChordFrame,
  changes: readonly FingerChange[],
): FingerArrow[] {
  const radiusOf = createRingNodeRadiusGetter(nodes)
  const arrows = new Map<string, FingerArrow>()
  function add(change: FingerChange, to: DhtId | null, tone: 'old' | 'new') {
    const { from, first, last, isChanging } = change
    // A node that has left is no longer drawn.
    if (to === null || to === from || frame.status(to) === 'stopped') return
    const whole = curveAcrossRing(layout, from, to, radiusOf(from), radiusOf(to))
    const curve = box ? clipCurve(whole, box) : whole
    const known = arrows.get(`${from} ${to}`)
    if (curve === undefined || (known && known.tone !== tone)) return
    const range = { first: known?.range?.last === first - 1 ? known.range.first : first, last }
    const numbers = formatFingerNumberRange(range, getFirstFingerNumber(frame))
    const isSingle = range.first === range.last
    const label = `${tone === 'old' ? 'old ' : ''}${isSingle ? 'finger' : 'fingers'} ${numbers}`
    const short = tone === 'new' && !isSingle && { numbers }
    arrows.set(`${from} ${to}`, { from, to, range, label, curve, tone, isKept: !isChanging, ...short })
  }
  for (const change of changes) add(change, change.to, 'new')
  for (const change of changes) add(change, change.old, 'old')
  // The last arrow is drawn on top, and chooses the place of its label first.
  return [...arrows.values()].toReversed()
}

/** Returns the ways to write the starts of a change, the most exact first. */
function listStartTexts(starts: readonly DhtId[]): string[] {
  const span = starts.length > 1 ? [`${starts[0]} to ${starts.at(-1)}`] : []
  return starts.length > MAX_LISTED_STARTS ? span : [starts.join(', '), ...span]
}

/** Lays out the moved ranges as bands on the ring, and the start of each changed finger as a tick across it. */
export function layOutStartsAndRanges(
  { viewport: { layout } }: ChordRingShapes,
  changes: readonly Pick<FingerChange, 'starts'>[],
  ranges: readonly MovedRange[],
): RingMeasurements {
  const labelStarts = ({ starts }: Pick<FingerChange, 'starts'>): CaptionOptions => {
    const noun = starts.length === 1 ? 'start' : 'starts'
    const versions = listStartTexts(starts).flatMap((text) => [{ text: `${noun} ${text}` }, { heading: noun, text }])
    const placeOutside = (text: string, gap: number, id: DhtId) => {
      const { x, y } = unitVectorTowardRingId(layout, id)
      const { text: size } = layout.sizes
      return ringPointAtId(layout, id, gap + (Math.abs(x) * estimateTextWidth(text, size)) / 2 + Math.abs(y) * size)
    }
    const ids = starts.toReversed()
    const outside = versions.map((version) => ({
      ...version,
      anchors: [15, 27].flatMap((gap) => ids.map((id) => placeOutside(version.text, gap, id))),
    }))
    // The arrows need the inside of the ring, so it comes last.
    const inside = versions.map((version) => ({
      ...version,
      anchors: ids.map((id) => ringPointAtId(layout, id)),
      gap: 24,
    }))
    return [...outside, ...inside].map((option) => ({ ...option, tone: 'strong' }))
  }
  return {
    arcs: ranges.map((moved) => ({ ...moved, offset: 0, tone: 'changed', opacity: 0.6, width: KEY_RANGE_BAND_WIDTH })),
    markers: [],
    ticks: changes.flatMap(({ starts }) =>
      starts.map((id) => ({ id, offset: 0, tone: 'strong', length: 22 }) as const),
    ),
    captions: changes.map(labelStarts),
  }
}
