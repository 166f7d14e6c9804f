import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { rectAround } from '../../../scene/graphics/geometry.ts'
import { stationaryMessageRect } from '../../../scene/graphics/messagePlacement.ts'
import { latestVersionsOfKey, readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { buildReplicaCaptions } from '../model/schemeNotes.ts'
import { layOutQuorumClient } from './clientShapes.ts'
import { layOutQuorumMessages } from './messageCapsules.ts'
import { layOutPartitionLines } from './partitionLines.ts'
import { layOutPastMessages } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutWriteAndReadQuorums } from './quorumSetShapes.ts'
import { layOutQuorumReplica, type QuorumDrawingContext, type QuorumReplicaShape } from './replicaShapes.ts'

export type QuorumShapes = ReturnType<typeof layOutQuorumShapes>

export interface QuorumFigureToggles {
  readonly sets: boolean
  readonly ways: boolean
}

/** Messages may overlap the border of a client's box by this amount. */
const BORDER = 4

/** Returns all shapes on the stage for one frame. */
export function layOutQuorumShapes(scene: QuorumDrawingContext, toggles: QuorumFigureToggles) {
  const { frame, shown, cast, layout, read = 'none', scheme = 'quorum' } = scene
  const inWrite = new Set(writeQuorumOf(shown.put))
  const inRead = new Set(readQuorumOf(shown.get))
  const sets = toggles.sets && !layout.dense ? layOutWriteAndReadQuorums(shown, inWrite, inRead, layout) : []
  // Messages and their labels must avoid the quorum labels and the client boxes.
  const taken = [
    ...sets.map(({ labelAt }) => rectAround(labelAt, labelAt.width, labelAt.height)),
    ...[...layout.boxes.values()].map(({ at, width, height }) => rectAround(at, width, height - BORDER)),
  ]
  const messages = layOutQuorumMessages(frame, layout, taken, read)
  const latest = latestVersionsOfKey(frame, shown.key)
  const missed = findWriteMissedByRead(frame, shown.get)
  const notes = buildReplicaCaptions(frame, scheme, cast.replicas, shown.key, scene.votes)
  const ringsOf = (name: QuorumNodeName): QuorumReplicaShape['rings'] => {
    if (!toggles.sets || !layout.dense) return []
    return [...(inWrite.has(name) ? (['write'] as const) : []), ...(inRead.has(name) ? (['read'] as const) : [])]
  }
  const replicas = [...cast.replicas, ...cast.others].map((name) => ({
    ...layOutQuorumReplica(name, scene, latest, missed, notes.get(name)),
    rings: ringsOf(name),
  }))
  // The read quorum without the replicas that responded before they stored the put. Such a replica may be in both
  // quorums, but the get did not see the new value there.
  const effectiveReadQuorum = new Set(
    replicas.flatMap(({ name, readStatus }) => (inRead.has(name) && readStatus !== 'updatedSince' ? [name] : [])),
  )
  return {
    replicas,
    boxes: [...layout.boxes].map(([name, place]) => layOutQuorumClient(name, place, scene)),
    sets,
    overlaps: layOutQuorumOverlaps(sets, inWrite, effectiveReadQuorum, layout),
    pastMessages: toggles.ways
      ? layOutPastMessages(frame, shown, layout, read, [
          ...taken,
          ...messages.map((message) => stationaryMessageRect(message, layout.zoom)),
        ])
      : [],
    messages,
    partitionLines: layOutPartitionLines(cast.sides, layout),
    layout,
  }
}
