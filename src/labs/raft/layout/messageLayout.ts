import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { formatRaftMessageLabel } from '../../../protocols/raft/labels.ts'
import type { RaftMessage } from '../../../protocols/raft/state.ts'
import { clamp, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  type MessagePositionOnPath,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  placeMessages,
  positionAtJoinOfPolylines,
  showsLostIconBeforeLabel,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import type { RaftToggles } from '../model/toggles.ts'
import { layOutRaftPartition } from './partitionLayout.ts'
import type { RaftLayout, RaftNodePositionAndSize } from './raftLayout.ts'

const REPLY_KINDS: readonly RaftMessage['kind'][] = ['vote', 'preVote', 'appended', 'reply', 'redirect']

const MAX_LABEL_LENGTH = 24

/**
 * Routes a message beside the cards. The requests of a broadcast share one vertical line, and so do the replies. Each
 * message rests in the row of the server that was asked, so the labels of a broadcast never compete for a place.
 *
 * @param barriers the y coordinates of the partition lines that stop the message
 */
function listPositions(
  { nodes, x, rowHeight, cardHeight, isNarrow }: RaftLayout,
  { from, to, message }: MessageRecord,
  barriers: readonly number[],
  label: string,
  isDot: boolean,
): MessagePositionOnPath<RoundedPolyline>[] {
  const isReply = REPLY_KINDS.includes((message as RaftMessage).kind)
  const [asker, asked] = (isReply ? [to, from] : [from, to]).map((name) => nodes.get(name)) as [
    RaftNodePositionAndSize,
    RaftNodePositionAndSize,
  ]
  const isClient = asker.x < x.cards
  const isAboveOrBelow = isClient && x.lane === 0
  // The offset separates a reply from its request, but must leave space for the labels of the neighboring rows.
  // A client's messages run between the two, so that they never share a line with the servers' messages.
  const offset = isClient ? 0 : clamp(rowHeight / 2 - 16.5, 3, 16.5) * (isReply ? 1 : -1)
  const port = { x: x.cards - 2, y: asked.y + offset }
  // A server asks from the corners of its card, which leaves the middle to the label of a client's message.
  const askerOffset = Math.sign(offset) * Math.max(Math.abs(offset), cardHeight / 2 - 7)
  const start = isAboveOrBelow
    ? { x: asker.x - asker.width / 2 + (isReply ? 20 : 10), y: asker.y + Math.sign(asked.y - asker.y) * asker.radius }
    : { x: isClient ? x.lane + 2 : port.x, y: asker.y + askerOffset }
  const laneWidth = x.cards - x.lane
  const halfLabel = messageLabelWidth(label.slice(0, MAX_LABEL_LENGTH)) / 2
  const middle = isNarrow ? x.cards / 2 - 4 : x.cards - Math.max(halfLabel + 16, laneWidth * 0.4)
  // Two candidates have separate lines, so that it is clear who asks whom.
  const inset = isNarrow ? 2 : laneWidth * 0.05 + (isClient ? 0 : 6 + asker.row * 3)
  const turn = isAboveOrBelow
    ? start.x
    : x.lane + inset + (isReply && !isClient ? clamp((laneWidth - 200) / 3, 8, 40) : 0)
  const rest = { x: Math.max(middle, turn), y: port.y }
  const barrier = barriers.find((y) => y > asker.y !== y > asked.y)
  if (barrier !== undefined) {
    const origin = isReply ? port : start
    const corners = [origin.y, barrier].map((y) => ({ x: isDot ? turn : rest.x, y }))
    return [positionAtJoinOfPolylines([origin, ...corners], [])]
  }
  const positionAt = (y: number) => {
    const arc = [start, { x: turn, y: start.y }, { x: turn, y }, { ...rest, y }]
    return isReply
      ? positionAtJoinOfPolylines(
          [
            { ...port, y },
            { ...rest, y },
          ],
          arc.toReversed(),
        )
      : positionAtJoinOfPolylines(arc, [{ ...port, y }])
  }
  const best = positionAt(port.y)
  // If two candidates ask the same server, the second request takes the place of the reply.
  return [best, positionAt(asked.y - offset), ...candidatePositionsAlongPaths([best.curve])]
}

/**
 * Lays out the messages in flight, the most important last. A heartbeat is drawn as a dot without a label, unless the
 * narration mentions it or it is arriving.
 */
export function layOutRaftMessages(
  { frame }: RaftViewModel,
  layout: RaftLayout,
  { heartbeats, clients, sequenceNumbers }: RaftToggles,
  isKeyStep = false,
  isOutcome = false,
): MessageDrawingModel<RoundedPolyline>[] {
  const { lines } = layOutRaftPartition(frame.networkPartition, layout)
  const routes = visibleMessages(frame).flatMap(
    ({ record, look }): MessageWithCandidatePositions<RoundedPolyline>[] => {
      const { from, to } = record
      const message = record.message as RaftMessage
      const isMentioned = look.tone === 'told' && !isOutcome
      const small = 'isBeat' in message && message.isBeat && !isMentioned && !look.arrives
      // At the end of a run, the reply to a heartbeat would be an unexplained line that never arrives.
      const isLeftOver = isKeyStep && !frame.recording.step(frame.cursor + 1) && frame.state(from)?.role !== 'leader'
      if ((small && (!heartbeats || isLeftOver)) || (!clients && 'seq' in message)) return []
      const isPartitioned = showsLostIconBeforeLabel(look) && areSeparatedByPartition(frame.networkPartition, from, to)
      const label = formatRaftMessageLabel(message) + (sequenceNumbers && 'seq' in message ? ` #${message.seq}` : '')
      return [
        {
          record,
          // The next key step is several deliveries away, so the next delivery needs no emphasis.
          look: isKeyStep && look.tone === 'next' ? { ...look, tone: 'waiting' } : look,
          small,
          label,
          candidates: (isDot) => listPositions(layout, record, isPartitioned ? lines : [], label, isDot),
        },
      ]
    },
  )
  // Beside the labeled message of a key step, the lines of unrelated heartbeats would look like loose wires.
  const isAboutMessage = isKeyStep && routes.some(({ small, look }) => !small && look.tone === 'told')
  // If a run ends amid the broadcasts of several candidates, the outcome draws only the last broadcast.
  const lastSender = isOutcome && routes.length > layout.nodes.size ? routes.at(-1)?.record.from : undefined
  const drawn = routes.filter(
    ({ record, small, look }) =>
      !(isAboutMessage && small && look.tone === 'waiting') && record.from === (lastSender ?? record.from),
  )
  return placeMessages(drawn, {
    obstacles: [...layout.nodes.values()].map((node) => rectCenteredAt(node, node.width, 2 * node.radius)),
    area: { left: -10, right: layout.x.cards + 2 },
    maxLabelLength: MAX_LABEL_LENGTH,
  })
}
