import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import { latestVersionsOfKey, readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { buildReplicaCaptions } from '../model/schemeNotes.ts'
import { layOutQuorumClient } from './clientShapes.ts'
import { layOutQuorumMessages } from './messageCapsules.ts'
import { layOutPartitionLines } from './partitionLines.ts'
import { layOutPastMessages } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutWriteAndReadQuorums } from './quorumSetShapes.ts'
import { layOutQuorumReplica, type QuorumDrawingContext } from './replicaShapes.ts'

export type QuorumShapes = ReturnType<typeof layOutQuorumShapes>

export type QuorumReplicaShape = QuorumShapes['replicas'][number]

/** Messages may overlap the border of a client's box by this amount. */
const BORDER = 4

/** Returns all shapes on the stage for one frame. */
export function layOutQuorumShapes(scene: QuorumDrawingContext, toggles: Record<'sets' | 'ways', boolean>) {
  const { frame, shown, cast, layout, read, scheme = 'quorum' } = scene
  const quorums = { write: writeQuorumOf(shown.put), read: readQuorumOf(shown.get) }
  const sets = toggles.sets && !layout.dense ? layOutWriteAndReadQuorums(shown, layout) : []
  // Messages and their labels must avoid the quorum labels and the client boxes.
  const taken = [
    ...sets.map(({ labelAt }) => rectCenteredAt(labelAt, labelAt.width, labelAt.height)),
    ...[...layout.boxes.values()].map(({ at, width, height }) => rectCenteredAt(at, width, height - BORDER)),
  ]
  const messages = layOutQuorumMessages(frame, layout, taken, read)
  const latest = latestVersionsOfKey(frame, shown.key)
  const missed = findWriteMissedByRead(frame, shown.get)
  const notes = buildReplicaCaptions(frame, scheme, cast.replicas, shown.key, scene.votes)
  const ringKinds = toggles.sets && layout.dense ? typedObjectKeys(quorums) : []
  const replicas = [...cast.replicas, ...cast.others].map((name) => ({
    ...layOutQuorumReplica(name, scene, latest, missed, notes.get(name)),
    /**
     * The rings that mark the replica as a member of the write or read quorum. They replace the quorum outlines when
     * there are too many replicas for one row.
     */
    rings: ringKinds.filter((kind) => quorums[kind].includes(name)),
  }))
  // A replica that responded before it stored the put may be in both quorums. It is not shaded as overlap, because the
  // get did not see the new value there.
  const shared = quorums.write.filter(
    (name) =>
      quorums.read.includes(name) &&
      replicas.some((replica) => replica.name === name && replica.readStatus !== 'updatedSince'),
  )
  return {
    replicas,
    boxes: [...layout.boxes].map(([name, place]) => layOutQuorumClient(name, place, scene)),
    sets,
    overlaps: layOutQuorumOverlaps(sets, shared, layout),
    pastMessages: toggles.ways
      ? layOutPastMessages(frame, shown, layout, read, [
          ...taken,
          ...messages.map((message) => getMessageRectBetweenSteps(message, layout.zoom)),
        ])
      : [],
    messages,
    partitionLines: layOutPartitionLines(cast.sides, layout),
    layout,
  }
}
