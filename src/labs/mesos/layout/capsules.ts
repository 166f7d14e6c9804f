import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import { type BezierCurve, lerp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { byMessageImportance, type MessageAppearance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { getAgentCellBox } from '../components/agent-map/grid.ts'
import { formatShortMesosMessage, truncateMesosLabel } from '../text.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** Sizes in pixels before zoom: a capsule's character width, padding and height, and a dot's diameter. */
const CAPSULE = { character: 9.05, padding: 22, height: 28, dot: 12 } as const
/** The positions along its path, from 0 to 1, at which a capsule or a dot may wait. The first free position is used. */
const REST_POSITIONS = { capsule: [0.5, 0.7, 0.3, 0.8, 0.2], dot: [0.5, 0.86, 0.14, 0.72, 0.28] } as const
/** A dot can move sideways when a capsule blocks its path: by `step` pixels at a time, at most `most` times. */
const SIDE_OFFSET = { step: 16, most: 8 } as const

/** Messages whose arrival is a background event. */
const ROUTINE_MESSAGES = new Set<MesosMessage['kind']>([
  'report',
  'agentRegistered',
  'frameworkRegistered',
  'acknowledge',
  'suppress',
  'heartbeat',
  'alive',
  'registry',
])

interface RoutedMessage {
  readonly record: MessageRecord
  readonly look: MessageAppearance
  readonly leg: BezierCurve
  readonly label: string
  readonly width: number
}

/** The maximum number of characters in a capsule. The message list next to the figure shows the full label. */
const MAX_LABEL_LENGTH = { wide: 20, narrow: 14 } as const

/** More arrows than these would hide the agents of a large cluster. */
const MAX_AGENT_MESSAGES = 12

function involvesAgent({ from, to }: MessageRecord, frame: Frame<unknown>): boolean {
  return [from, to].some((address) => (frame.state(address) as MesosState | undefined)?.role === 'agent')
}

/** The number of messages in flight to and from agents, if there are too many to draw; otherwise 0. */
export function countUndrawnMessages(frame: Frame<unknown>, layout: MesosStageLayout): number {
  const count = layout.large ? 0 : frame.inFlight.filter((record) => involvesAgent(record, frame)).length
  return count > MAX_AGENT_MESSAGES ? count : 0
}

/**
 * Lays out the messages in flight, except offer cards. A message is drawn as a dot if it is routine, the cluster is
 * large, or its capsule does not fit. Dots are placed next to the capsules.
 *
 * @param offerCards The messages that are drawn as offer cards.
 */
export function layOutMesosMessages(
  frame: Frame<unknown>,
  layout: MesosStageLayout,
  offerCards: ReadonlySet<MessageId | undefined>,
): DrawnMessage[] {
  const shown = visibleMessages(frame)
  const isBurst =
    !layout.large &&
    shown.filter(({ record, look }) => look.tone !== 'waiting' && involvesAgent(record, frame)).length >
      MAX_AGENT_MESSAGES
  const all = shown.flatMap(({ record, look }): RoutedMessage[] => {
    // Thousands of agents send thousands of messages, so the agent map shows only the messages of the current step.
    const isHidden =
      offerCards.has(record.id) ||
      (layout.map !== undefined && look.tone === 'waiting') ||
      (isBurst && involvesAgent(record, frame))
    const leg = isHidden ? undefined : getMessagePath(record.from, record.to, layout)
    if (leg === undefined) return []
    const label = truncateMesosLabel(
      formatShortMesosMessage(record.message as MesosMessage),
      MAX_LABEL_LENGTH[layout.narrow ? 'narrow' : 'wide'],
    )
    return [{ record, look, leg, label, width: (label.length * CAPSULE.character + CAPSULE.padding) * layout.zoom }]
  })
  const taken: PixelRect[] = []
  const positions = new Map<MessageId, RestPosition>()
  const small = new Set<MessageId>()
  const obstacles = [...layout.frameworks.values(), layout.master]
  for (const { record, look, leg, width } of all) {
    // A framework that is still registering must not distract from an offer.
    const isMinor =
      offerCards.size > 0 && look.tone !== 'told' && (record.message as MesosMessage).kind === 'registerFramework'
    const size = { width, height: CAPSULE.height * layout.zoom }
    const isShort = Math.abs(leg.to.y - leg.from.y) < size.height + 4
    const position =
      layout.large && !isRoutine(record) && !isMinor
        ? findFreePosition(
            [leg],
            size,
            isShort ? [0.5] : REST_POSITIONS.capsule,
            isShort ? taken : [...taken, ...obstacles],
          )
        : undefined
    if (position === undefined) small.add(record.id)
    else {
      positions.set(record.id, position)
      taken.push(position.box)
    }
  }
  const dot = { width: CAPSULE.dot * layout.zoom, height: CAPSULE.dot * layout.zoom }
  for (const { record, leg } of all) {
    if (!small.has(record.id)) continue
    const position =
      findFreePosition(getOffsetPaths(record, leg, layout), dot, REST_POSITIONS.dot, taken) ??
      restPositionAt(leg, dot, 0.5)
    positions.set(record.id, position)
    taken.push(position.box)
  }
  // Draw capsules above the paths of dots, and the narrated message on top.
  const isLarge = ({ record }: RoutedMessage) => Number(!small.has(record.id))
  const ordered = all.toSorted((a, b) => isLarge(a) - isLarge(b) || byMessageImportance(b.look, a.look))
  return ordered.map(({ record, look, label, width }) => ({
    ...look,
    id: record.id,
    label,
    curve: (positions.get(record.id) as RestPosition).curve,
    rest: (positions.get(record.id) as RestPosition).rest,
    width,
    small: small.has(record.id),
  }))
}

function isRoutine(record: MessageRecord): boolean {
  const message = record.message as MesosMessage
  return ROUTINE_MESSAGES.has(message.kind) || (message.kind === 'statusUpdate' && message.update.state === 'running')
}

/** Where a message waits between steps: its path, its position along that path, and the box that it covers. */
interface RestPosition {
  readonly curve: BezierCurve
  readonly rest: number
  readonly box: PixelRect
}

function restPositionAt(
  curve: BezierCurve,
  { width, height }: Pick<PixelRect, 'width' | 'height'>,
  rest: number,
): RestPosition {
  const at = lerp(curve.from, curve.to, rest)
  const box = { x: at.x - width / 2 - 2, y: at.y - height / 2 - 1, width: width + 4, height: height + 2 }
  return { curve, rest, box }
}

/** Returns the first position, trying the paths in order, that overlaps nothing. Returns undefined if there is none. */
function findFreePosition(
  paths: readonly BezierCurve[],
  size: Pick<PixelRect, 'width' | 'height'>,
  rests: readonly number[],
  taken: readonly PixelRect[],
): RestPosition | undefined {
  for (const path of paths) {
    for (const rest of rests) {
      const position = restPositionAt(path, size, rest)
      if (taken.every((other) => !overlaps(position.box, other))) return position
    }
  }
  return undefined
}

/** Returns a message's own path, followed by offset paths between the same two nodes. */
function getOffsetPaths({ from, to }: MessageRecord, leg: BezierCurve, layout: MesosStageLayout): BezierCurve[] {
  const paths = [leg]
  for (let i = 1; i <= SIDE_OFFSET.most; i++) {
    for (const side of [1, -1]) {
      const path = getMessagePath(from, to, layout, side * i * SIDE_OFFSET.step * layout.zoom)
      if (path !== undefined) paths.push(path)
    }
  }
  return paths
}

const overlaps = (a: PixelRect, b: PixelRect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Returns the straight path between the master and a framework or an agent, shifted sideways by `offset` pixels. */
function getMessagePath(from: Address, to: Address, layout: MesosStageLayout, offset = 0): BezierCurve | undefined {
  const toMaster = getEndpoints(String(from), layout, offset)
  const ends = toMaster ?? getEndpoints(String(to), layout, offset)
  if (ends === undefined) return undefined
  const isDown = toMaster === undefined
  const [start, end] = isDown ? [ends.master, ends.other] : [ends.other, ends.master]
  return { from: start, control: lerp(start, end, 0.5), to: end }
}

function getEndpoints(
  name: string,
  { frameworks, agents, map, master, zoom }: MesosStageLayout,
  offset: number,
): { master: Point; other: Point } | undefined {
  const box = frameworks.get(name)
  const inside = (x: number) => Math.max(master.x + 36 * zoom, Math.min(master.x + master.width - 36 * zoom, x))
  if (box !== undefined) {
    // Attach on the side that is closest to the master, away from the path of the offer cards.
    const middle = box.x + box.width / 2
    const above = (x: number) => Math.max(box.x + 24 * zoom, Math.min(box.x + box.width - 24 * zoom, x))
    const x = above(inside(middle))
    return {
      master: { x: inside(x + offset), y: master.y },
      other: { x: above(x + offset), y: box.y + box.height },
    }
  }
  const square = map?.indexOf.get(name)
  if (map !== undefined && square !== undefined) {
    const { x, y, width } = getAgentCellBox(map.grid, square)
    const middle = x + width / 2
    return { master: { x: inside(middle), y: master.y + master.height }, other: { x: middle, y } }
  }
  const agent = agents.find((agent) => agent.name === name)
  if (agent === undefined) return undefined
  const { frame, port } = agent
  const x = Math.max(frame.x, Math.min(frame.x + frame.width, port.x + offset))
  return {
    master: { x: inside(port.x + offset), y: master.y + master.height },
    other: { x, y: port.y },
  }
}
