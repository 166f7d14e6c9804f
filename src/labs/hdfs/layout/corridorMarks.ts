import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  interpolatePoints,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import type { BlockTransfer } from '../model/blockTransfers.ts'

import { POSITIONS_IN_LANE } from './capsules.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import type { CorridorRoute, HopShape } from './messageRoutes.ts'

/** A thin line between the namenode and a datanode. It is broken if the datanode has failed. */
export interface NamenodeLink {
  readonly datanode: string
  readonly route: CorridorRoute
  readonly isBroken: boolean
}

/** The name of a kind of line, written on one line of that kind. */
export interface LineCaption extends PixelRect {
  readonly text: string
  readonly look: 'data' | 'control'
}

export const LINE_CAPTION_FONT_SIZE = 14

const TRANSFER_NAMES: Readonly<Record<BlockTransfer['kind'], string>> = {
  write: 'write pipeline',
  push: 'data pipeline',
  read: 'data',
  copy: 'new replica',
}

/** Names each kind of line once, in the first place that is long enough and not covered by a message. */
export function placeLineCaptions(
  { client, namenode }: HdfsLayout,
  hasWorkingNamenode: boolean,
  hops: readonly HopShape[],
  links: readonly NamenodeLink[],
  linkName: string,
  messages: readonly PixelRect[],
): LineCaption[] {
  const captions: LineCaption[] = []
  const linkRoutes = links.map(({ route }) => route)
  const branches = linkRoutes.map(({ out }) => rectCenteredAt(out.at(-1) as Point, 24))
  const place = (text: string, look: LineCaption['look'], routes: readonly CorridorRoute[], lift = 0) => {
    const width = estimateTextWidth(text, LINE_CAPTION_FONT_SIZE) + 10
    const box = routes
      .map(({ out, into }) => [out.at(-1), into[0]] as [Point, Point])
      .map((ends) => ends.map(({ x, y }) => ({ x, y: y - lift })) as [Point, Point])
      .toSorted(([a, b], [c, d]) => Math.abs(c.x - d.x) - Math.abs(a.x - b.x))
      .flatMap(([a, b]) =>
        POSITIONS_IN_LANE.filter((t) => Math.min(t, 1 - t) * Math.abs(a.x - b.x) >= width / 2 + 8).map((t) =>
          rectCenteredAt(interpolatePoints(a, b, t), width, 18),
        ),
      )
      .find((candidate) => isRectClearOfObstacles(candidate, [...messages, ...branches, ...captions]))
    if (box) captions.push({ ...box, text, look })
  }
  const { y } = rectCenter(client)
  if (hasWorkingNamenode)
    place('metadata only', 'control', [{ out: [{ x: client.x + client.width, y }], into: [{ x: namenode.x, y }] }])
  // A message draws its own line along its route, and that line would strike through a caption.
  const isUnused = ({ out, into }: CorridorRoute) => {
    const [a, b] = [out.at(-1), into[0]] as [Point, Point]
    return isRectClearOfObstacles(rectCenteredAt(interpolatePoints(a, b, 0.5), Math.abs(a.x - b.x), 2), messages)
  }
  const [first] = hops
  const pipes = hops.flatMap(({ transfer, route }) => (transfer === first?.transfer ? route : []))
  if (first) place(TRANSFER_NAMES[first.transfer.kind], 'data', pipes.filter(isUnused))
  const acknowledgments = hops.flatMap(({ transfer, back }) => (transfer.isAcknowledging ? back : []))
  place('acknowledgments', 'control', acknowledgments.filter(isUnused))
  // Heartbeats travel on the links, so their caption is above the line.
  place(linkName, 'control', linkRoutes, linkName === 'heartbeats' ? 16 : 0)
  return captions
}
