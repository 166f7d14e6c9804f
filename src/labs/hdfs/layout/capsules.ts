import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { BlockId } from '../../../protocols/hdfs/state.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { countMonospaceCharsThatFit } from '../../../scene/graphics/fitText.ts'
import {
  candidatePositionsAlongPaths,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import { findDrawnEndsOfMessage } from '../model/blockTransfers.ts'
import { pointsOfHop } from './corridorMarks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { ARC_HEIGHTS, type HopShape, routeAcrossGap, routeThroughCorridor } from './messageRoutes.ts'

/** A label on an arc of this height clears the hops below it, and leaves its own arrowhead visible. */
const ARC_HEIGHT_ABOVE_HOPS = 0.27

/**
 * Lays out the messages in flight. Data follows its hop, and the messages between the client and the namenode cross the
 * gap between them. All others take a free curve through the corridor. If no position is free, a message is a dot.
 */
export function layOutHdfsMessages(
  frame: Frame<MapReduceState>,
  layout: HdfsLayout,
  hops: readonly HopShape[],
  clientHost: Address | undefined,
  showsHeartbeats: boolean,
  shadedBlocks: ReadonlySet<BlockId>,
): MessageDrawingModel[] {
  const { size, client, namenode, cards } = layout
  const visible = messagesByImportance(frame)
  // The heartbeats are hidden while they would distract from the message that the narration describes.
  const hasHeartbeats = showsHeartbeats && visible.every(({ look }) => look.tone !== 'told')
  const maxLabelLength = countMonospaceCharsThatFit(size.width - 60, MESSAGE_LABEL_DIMENSIONS.fontSize)
  const onHops = hops.flatMap(pointsOfHop).map((box) => ({ ...box, weight: 1 }))
  const routes = visible.flatMap(({ record, look }) => {
    const message = record.message as MapReduceMessage
    const small = ['heartbeat', 'ping', 'pong'].includes(message.kind) && look.tone !== 'told'
    if (small && !hasHeartbeats) return []
    if (!layout.hasNamenode && [record.from, record.to].includes(NAMENODE)) return []
    const [from, to] = findDrawnEndsOfMessage(record, clientHost)
    if (!layout.hasClient && [from, to].includes(MAPREDUCE_CLIENT)) return []
    // In a pipeline, a block has the same label as on a disk. The client's card shows its size.
    const fullLabel = message.kind === 'write' ? message.block : mapReduceMessageLabel(message)
    // On a phone, a longer label would push an acknowledgment off its hop.
    const label = message.kind === 'stored' && message.failed === null && isNarrowBox(size) ? 'ack' : fullLabel
    const isData = 'data' in message && message.data !== null
    const isAmongTopCards = from !== to && !cards.some(({ name }) => name === from || name === to)
    const ownHops = hops.filter((hop) => hop.from === from && hop.to === to)
    function* candidates() {
      if (isAmongTopCards && [from, to].includes(MAPREDUCE_CLIENT))
        for (const dy of [0, 36, -36]) yield { curve: routeAcrossGap(layout, from === MAPREDUCE_CLIENT, dy), rest: 0.5 }
      if (isAmongTopCards && hops.length > 0)
        yield { curve: routeThroughCorridor(layout, from, to, ARC_HEIGHT_ABOVE_HOPS), rest: 0.5 }
      if (isData) yield* candidatePositionsAlongPaths(ownHops.map(({ route }) => route))
      for (const pull of [0, 0.4, 0.8])
        for (const height of ARC_HEIGHTS)
          yield* candidatePositionsAlongPaths([routeThroughCorridor(layout, from, to, height, pull)])
    }
    // In a job, the arrival of an acknowledgment is a routine step, but its journey is part of the pipeline's story.
    const isNewAck = message.kind === 'stored' && look.sentNow && look.tone !== 'lost'
    // The namenode repairs several blocks at once, but only the current block is emphasized.
    const isOtherRepair =
      (message.kind === 'copy' || message.kind === 'replica') &&
      look.tone !== 'lost' &&
      shadedBlocks.size > 0 &&
      !shadedBlocks.has(message.block)
    // The orders for other blocks would cross the path of the current block's replica.
    if (isOtherRepair && !isData && hops.length > 0) return []
    const tone = isNewAck ? 'told' : isOtherRepair ? 'waiting' : look.tone
    const color = colorOfBlock(('block' in message && message.block) || undefined)
    const dataVariants = ['fileData', `block${color}`, isOtherRepair && 'otherBlock', ownHops.length > 0 && 'onHop']
    const content = { label, isData, small, variant: isData ? dataVariants.filter(Boolean).join(' ') : 'control' }
    // On a narrow stage, the namenode’s replies share the corridor with the hops that they announce.
    return { record, look: { ...look, tone }, ...content, candidates, obstacles: isAmongTopCards ? onHops : [] }
  })
  return placeMessages(routes, {
    obstacles: [client, namenode, ...cards],
    area: { left: 2, right: size.width - 2 },
    maxLabelLength,
  })
}
