import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { schemeNotes } from '../picture/schemeNotes.ts'
import { latestVersions, readSet, writeSet } from '../picture/shown.ts'
import { missedBy } from '../picture/staleness.ts'
import { type BoxMark, boxMark } from './boxMarks.ts'
import { capsules, roomsOf } from './capsules.ts'
import { type CutMark, cutMarks } from './cutMarks.ts'
import type { StageLayout } from './layout.ts'
import { type ReplicaMark, replicaMark, type Scene } from './replicaMarks.ts'
import { type OverlapMark, overlapMarks, type SetMark, setMarks } from './setMarks.ts'
import { type WayMark, wayMarks } from './ways.ts'

export interface QuorumMarks {
  readonly replicas: readonly ReplicaMark[]
  readonly boxes: readonly BoxMark[]
  readonly sets: readonly SetMark[]
  readonly overlaps: readonly OverlapMark[]
  readonly pastMessages: readonly WayMark[]
  readonly messages: readonly DrawnMessage[]
  readonly partitionLines: readonly CutMark[]
  readonly layout: StageLayout
}

export interface Layers {
  readonly sets: boolean
  readonly ways: boolean
}

/** Messages may overlap the border of a client's box by this amount. */
const BORDER = 4

/** Returns all shapes on the stage for one frame. */
export function quorumMarks(scene: Scene, layers: Layers): QuorumMarks {
  const { frame, shown, cast, layout, read = 'none', scheme = 'quorum' } = scene
  const inWrite = new Set(writeSet(shown.put))
  const inRead = new Set(readSet(shown.get))
  const sets = layers.sets && !layout.dense ? setMarks(shown, inWrite, inRead, layout) : []
  // Messages and their labels must avoid the quorum labels and the client boxes.
  const taken = [
    ...sets.map(({ labelAt }) => labelAt),
    ...[...layout.boxes.values()].map(({ at, width, height }) => ({ ...at, width, height: height - BORDER })),
  ]
  const messages = capsules(frame, layout, taken, read)
  const latest = latestVersions(frame, shown.key)
  const missed = missedBy(frame, shown.get)
  const notes = schemeNotes(frame, scheme, cast.replicas, shown.key)
  const ringsOf = (name: QuorumNodeName): ReplicaMark['rings'] => {
    if (!layers.sets || !layout.dense) return []
    return [...(inWrite.has(name) ? (['write'] as const) : []), ...(inRead.has(name) ? (['read'] as const) : [])]
  }
  const replicas = [...cast.replicas, ...cast.others].map((name) => ({
    ...replicaMark(name, scene, latest, missed, notes.get(name)),
    rings: ringsOf(name),
  }))
  // A replica that responded before it stored the put is in both quorums, but the get did not see the put there.
  const met = new Set(
    replicas.flatMap(({ name, readStatus }) => (inRead.has(name) && readStatus !== 'updatedSince' ? [name] : [])),
  )
  return {
    replicas,
    boxes: [...layout.boxes].map(([name, place]) => boxMark(name, place, scene)),
    sets,
    overlaps: overlapMarks(sets, inWrite, met, layout),
    pastMessages: layers.ways
      ? wayMarks(frame, shown, layout, read, [...taken, ...roomsOf(messages, layout.zoom)])
      : [],
    messages,
    partitionLines: cutMarks(cast.sides, layout),
    layout,
  }
}
