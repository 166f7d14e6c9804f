import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** A line shorter than this many pixels was probably drawn by accident, so it does not partition the network. */
const MIN_LINE_LENGTH = 40

/**
 * Splits the nodes into the two groups on either side of a line, which is extended infinitely. Returns undefined if the
 * line is too short or one side has no replica.
 * @param all All nodes and clients. Those that are currently not drawn join the first group.
 */
export function splitNodesByLine(
  from: Point,
  to: Point,
  { positions, cards }: QuorumStageLayout,
  all: readonly QuorumNodeName[],
): [QuorumNodeName[], QuorumNodeName[]] | undefined {
  if (distance(from, to) < MIN_LINE_LENGTH) return undefined
  // Orient the line downward, so that the first group is on the left.
  const [top, end] = from.y <= to.y ? [from, to] : [to, from]
  const isLeft = ({ x, y }: Point) => (end.x - top.x) * (y - top.y) - (end.y - top.y) * (x - top.x) >= 0
  // A client with two cards follows its upper card.
  const places = new Map([...positions, ...cards.toReversed().map(({ name, at }) => [name, at] as const)])
  const nodes = [...places]
  const hidden = all.filter((name) => !places.has(name))
  const left = nodes.flatMap(([name, at]) => (isLeft(at) ? [name] : []))
  const right = nodes.flatMap(([name, at]) => (isLeft(at) ? [] : [name]))
  return [left, right].every((side) => side.some((name) => positions.has(name)))
    ? [[...left, ...hidden], right]
    : undefined
}
