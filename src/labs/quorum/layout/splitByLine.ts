import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** A line shorter than this many pixels was probably drawn by accident, so it does not partition the network. */
const MIN_LINE_LENGTH = 40

/**
 * Splits the nodes into the two groups on either side of a line, which is extended infinitely. Returns undefined if the
 * line is too short or one side has no replica.
 *
 * @param clients The clients. Those that currently have no box join the first group.
 */
export function splitNodesByLine(
  from: Point,
  to: Point,
  { positions, boxes }: QuorumStageLayout,
  clients: readonly QuorumNodeName[],
): [QuorumNodeName[], QuorumNodeName[]] | undefined {
  if (distance(from, to) < MIN_LINE_LENGTH) return undefined
  // Orient the line downward, so that the first group is on the left.
  const [top, end] = from.y <= to.y ? [from, to] : [to, from]
  const isLeft = ({ x, y }: Point) => (end.x - top.x) * (y - top.y) - (end.y - top.y) * (x - top.x) >= 0
  const nodes = [...positions, ...Array.from(boxes, ([name, { at }]) => [name, at] as const)]
  const hidden = clients.filter((name) => !boxes.has(name))
  const left = nodes.flatMap(([name, at]) => (isLeft(at) ? [name] : []))
  const right = nodes.flatMap(([name, at]) => (isLeft(at) ? [] : [name]))
  return [left, right].every((side) => side.some((name) => positions.has(name)))
    ? [[...left, ...hidden], right]
    : undefined
}
