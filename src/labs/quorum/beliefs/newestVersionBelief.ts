import type { Frame } from '../../../engine/record/frame.ts'
import { formatReplicaNames } from '../../../narration/quorum/phrases.ts'
import { formatShortReplicaValue } from '../../../narration/quorum/story/finding.ts'
import { didOperationSucceed, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  type QuorumGetState,
  type QuorumNodeName,
  type QuorumNodeState,
  truncateQuorumLabel,
  valueStoredOnReplica,
} from '../../../protocols/quorum/messages.ts'
import { hasVersionOrNewer, mergeNewestVersions, type VersionedValue } from '../../../protocols/quorum/versions.ts'
import { firstRepliesFormingQuorum } from '../../../protocols/quorum/votes.ts'
import type { Belief } from '../../../scene/beliefs.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { isQuorumPut, quorumOperationsOnKey } from '../model/typedFrame.ts'
import { listAwaitedReplies } from './awaitedReplies.ts'

/** The newest version among the responses that count for a read. It is wrong if a newer write has succeeded. */
export function createNewestVersionBelief(client: QuorumNodeName, op: QuorumGetState): Belief<QuorumNodeState> {
  const subject = 'Newest version'
  if (op.answers.length === 0) return { subject, believed: 'unknown' }
  const seen = mergeNewestVersions(firstRepliesFormingQuorum(op.answers, op).map(({ copy }) => copy))

  const isAboutToArrive = (frame: Frame<QuorumNodeState>, { version }: VersionedValue): boolean =>
    listAwaitedReplies(frame, { client, op }).some(({ node, message }) =>
      message?.kind === 'answer'
        ? hasVersionOrNewer(message.copy, version)
        : message?.kind === 'read' && hasVersionOrNewer(valueStoredOnReplica(frame, node, op.key), version),
    )

  function findUnseenWrite(frame: Frame<QuorumNodeState>): VersionedValue | undefined {
    const unseen = quorumOperationsOnKey(frame, op.key)
      .filter(isQuorumPut)
      .filter(didOperationSucceed)
      .map((put) => ({ value: put.description.value, version: versionWrittenByPut(put) }))
      .findLast(({ version }) => !hasVersionOrNewer(seen, version))
    if (unseen) return isAboutToArrive(frame, unseen) ? undefined : unseen
    // With clock skew, the latest write can have an older version.
    const missed = findWriteMissedByRead(frame, op)
    return missed?.isDropped && hasVersionOrNewer(seen, missed.version) ? missed : undefined
  }

  return {
    subject,
    believed: formatShortReplicaValue(seen),
    findTruth(frame) {
      const write = findUnseenWrite(frame)
      return write && `the write of ${truncateQuorumLabel(write.value)} has succeeded`
    },
    findCorrection(frame) {
      const write = findUnseenWrite(frame)
      const holders =
        write && !hasVersionOrNewer(seen, write.version)
          ? op.replicas.filter((name) => hasVersionOrNewer(valueStoredOnReplica(frame, name, op.key), write.version))
          : []
      if (holders.length === 0) return 'a new write and a new read'
      return `a read that reaches ${holders.length > 1 ? 'one of ' : ''}${formatReplicaNames(holders)}`
    },
  }
}
