import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { formatReplicaValue, type QuorumNodeState, truncateQuorumLabel } from '../../../protocols/quorum/messages.ts'
import type { ReplicaValueOrNil } from '../../../protocols/quorum/versions.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { FinishedRun } from '../../story/labStory.ts'

export type FinishedQuorumRun = FinishedRun<QuorumNodeState, QuorumConfig>

/** An outcome and its cause. */
export interface QuorumOutcome {
  readonly kind: string
  /** A clause that starts in lower case, such as "the write of V1 fails". */
  readonly outcome: string
  /** The clause after "because". */
  readonly cause: Sentence
  readonly isBad?: boolean
}

/** The outcome of one read, write or anti-entropy comparison. */
export interface QuorumFinding extends QuorumOutcome {
  readonly label: string
  readonly step: number
  /** Equal in two runs if the same request had the same result. */
  readonly signature: string
  readonly verb: 'put' | 'get' | 'compare'
  readonly operation?: number
  readonly key?: string
}

export function stateQuorumOutcome({ outcome, cause, isBad }: QuorumOutcome, isHighlighted = true): Sentence {
  const text = outcome.charAt(0).toUpperCase() + outcome.slice(1)
  const highlight = isBad ? wrongValueInSentence : changedValueInSentence
  return say`${isHighlighted ? highlight(text) : text}, because ${cause}.`
}

export const formatShortReplicaValue = (copy: ReplicaValueOrNil): string =>
  truncateQuorumLabel(formatReplicaValue(copy))
