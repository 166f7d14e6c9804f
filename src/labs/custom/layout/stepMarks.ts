// Lays out the marks that explain one step: the sets of nodes that the view outlines, and the messages that caused it.

import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { isNotUndefined, maxOverItems, minOverItems, withoutItem } from '../../../engine/text/collections.ts'
import type { ProtocolModule, ProtocolNodeState } from '../../../protocols/custom/runtime/types.ts'
import type { CustomMessage } from '../../../protocols/custom/state.ts'
import { viewCustomNodeSets } from '../../../protocols/custom/view.ts'
import {
  type BezierCurve,
  clamp,
  type PixelRect,
  type Point,
  padRect,
  pointOnCurve,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import { describeCustomMessage } from '../model/messageText.ts'
import type { NodeCard } from '../model/nodeCards.ts'
import { measureCardText, shortenCardText } from './cardLines.ts'
import { SET_OUTLINE_PADDING } from './customLayout.ts'
import { findCustomMessagePaths } from './messageLayout.ts'
import { type CustomNodeBox, type CustomProtocolFigureLayout, getNodeBoxRect } from './nodeBoxes.ts'

/** A message that has arrived or was lost on arrival. Its bubble shows the label and the first field, if there is space. */
interface ArrivedMessageShape {
  readonly id: number
  readonly path: BezierCurve
  readonly isLost: boolean
  readonly label: string
  readonly field: { readonly name: string; readonly value: string } | undefined
  readonly bubble: PixelRect | undefined
}

interface CustomStepMarks {
  readonly outlines: readonly PixelRect[]
  readonly setLabel: (Point & { readonly text: string }) | undefined
  readonly arrivals: readonly ArrivedMessageShape[]
  readonly viewError: string | undefined
}

/** In a smaller network, the messages in flight need all the space. */
const MIN_NETWORK_FOR_BUBBLES = { width: 400, height: 130 } as const
const BUBBLE_POSITIONS = [0.45, 0.35, 0.55, 0.25, 0.65]
const BUBBLE_MARGIN = 1.5
const MAX_FIELD_WIDTH = 110

export function layOutCustomStepMarks(
  frame: Frame<ProtocolNodeState>,
  module: ProtocolModule,
  cards: readonly NodeCard[],
  layout: CustomProtocolFigureLayout,
  isKeyStep: boolean,
): CustomStepMarks {
  const states = module.nodes.map((node) => frame.state(node) ?? {})
  const active = states[cards.findIndex(({ isActive }) => isActive)] ?? {}
  const crashed = cards.flatMap(({ node, isDown }) => (isDown ? node : []))
  const { value: sets = [], error } = viewCustomNodeSets(module, active, states, crashed)
  const causes = findCauses(frame, sets[0]?.nodes ?? [], isKeyStep)
  const errors = [
    module.view.error,
    error,
    ...cards.map(({ viewError }) => viewError),
    ...[...causes, ...frame.inFlight.slice(0, 10)].map((record) => describeCustomMessage(module, record).viewError),
  ]
  const outlines = sets.flatMap(({ nodes }) => outlineNeighbors(nodes, layout))
  const text = sets.flatMap(({ label }) => label ?? []).join(' · ')
  return {
    ...labelOutlines(outlines, text, layout),
    arrivals: layOutArrivals(causes, module, layout, frame),
    viewError: errors.find(isNotUndefined),
  }
}

/**
 * Returns the message that the step has handled, and the latest message of its kind from each other member of a set.
 * Returns nothing if the messages that the step sends matter more. A message that was just lost draws itself.
 */
function findCauses(
  { last, recording, cursor, featuredMessages }: Frame,
  members: readonly string[],
  isKeyStep: boolean,
): MessageRecord[] {
  const latest = last && recording.message(last.messageId ?? -1)
  if (last === undefined || latest?.endStep !== cursor || featuredMessages?.length) return []
  const describe = ({ message, to, lost }: MessageRecord) => [(message as CustomMessage).kind, to, lost].join()
  const others = members.includes(latest.from as string) ? withoutItem(members, latest.from as string) : []
  const earlier = others.flatMap(
    (node) =>
      recording.messages.findLast(
        (record) => record.endStep < cursor && record.from === node && describe(record) === describe(latest),
      ) ?? [],
  )
  if (latest.lost) return earlier
  return last.sent.length === 0 || (isKeyStep && earlier.length > 0) ? [...earlier, latest] : []
}

/** Returns one outline for each run of members that are next to each other. Nodes never move to form a run. */
function outlineNeighbors(members: readonly string[], { nodes }: CustomProtocolFigureLayout): PixelRect[] {
  const runs: PixelRect[][] = []
  for (const [i, box] of nodes.entries()) {
    if (!members.includes(box.node)) continue
    const previous = nodes[i - 1]
    const isNeighbor =
      box.card &&
      previous &&
      members.includes(previous.node) &&
      (previous.x === box.x || previous.y === box.y) &&
      previous.facing?.x === box.facing?.x &&
      previous.facing?.y === box.facing?.y
    if (!isNeighbor) runs.push([])
    runs.at(-1)?.push(padRect(box.card ?? getNodeBoxRect(box), SET_OUTLINE_PADDING))
  }
  return runs.map((rects) => {
    const [x, y] = [minOverItems(rects, ({ x }) => x), minOverItems(rects, ({ y }) => y)]
    const width = maxOverItems(rects, (rect) => rect.x + rect.width) - x
    return { x, y, width, height: maxOverItems(rects, (rect) => rect.y + rect.height) - y }
  })
}

/** Puts the label below the figure. A single outline in the bottom row extends around the label, if it fits. */
function labelOutlines(outlines: readonly PixelRect[], label: string, { setLabel: area }: CustomProtocolFigureLayout) {
  const [first] = outlines
  if (area === undefined || first === undefined || label === '') return { outlines, setLabel: undefined }
  const text = shortenCardText(label, area.width, 'ui')
  const width = measureCardText(text, 'ui')
  const isInside = outlines.length === 1 && width + 16 <= first.width && first.y + first.height > area.y
  const x = clamp(
    rectCenter(outlines.length === 1 && first.y + first.height > area.y ? first : area).x,
    width / 2,
    area.width - width / 2,
  )
  return {
    outlines: outlines.map((rect) =>
      isInside && rect === first ? { ...rect, height: area.y + area.height - rect.y } : rect,
    ),
    setLabel: { text, x, y: rectCenter(area).y + (isInside ? 0 : SET_OUTLINE_PADDING / 2) },
  }
}

function layOutArrivals(
  records: readonly MessageRecord[],
  module: ProtocolModule,
  layout: CustomProtocolFigureLayout,
  { inFlight }: Frame,
) {
  const { nodes, network } = layout
  if (nodes[0]?.card === undefined) return []
  const hasBubbles = network.width >= MIN_NETWORK_FOR_BUBBLES.width && network.height >= MIN_NETWORK_FOR_BUBBLES.height
  const boxOf = (address: unknown) => nodes.find(({ node }) => node === address) as CustomNodeBox
  const placer = new LabelPlacer([], padRect(network, BUBBLE_MARGIN - SET_OUTLINE_PADDING))
  return records.map((record): ArrivedMessageShape => {
    const path = findCustomMessagePaths(boxOf(record.from), boxOf(record.to), layout)[0] as BezierCurve
    const { label, fields } = describeCustomMessage(module, record)
    const [first] = fields
    const field = first && {
      name: shortenCardText(first.name, MAX_FIELD_WIDTH, 'ui'),
      value: shortenCardText(first.value, MAX_FIELD_WIDTH, 'ui'),
    }
    const width =
      Math.max(measureCardText(label), field ? measureCardText(field.name + field.value, 'ui') + 18 : 0) + 22
    // A message that has arrived is ahead of the messages that are still in its channel.
    const isAhead = inFlight.some(({ from, to }) => from === record.from && to === record.to)
    const place = placer.place(
      (hasBubbles ? [...(isAhead ? [0.82, 0.74] : []), ...BUBBLE_POSITIONS] : []).map((t) =>
        padRect(rectCenteredAt(pointOnCurve(path, t), width, field ? 46 : 24), BUBBLE_MARGIN),
      ),
    )
    const bubble = place && padRect(place, -BUBBLE_MARGIN)
    return { id: record.id, path, isLost: record.lost !== undefined, label, field, bubble }
  })
}
