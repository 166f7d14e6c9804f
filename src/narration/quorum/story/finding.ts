import type { Fact } from '../../../engine/kernel/fact.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumOperationVerdict } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { formatReplicaValue, type QuorumNodeState, truncateQuorumLabel } from '../../../protocols/quorum/messages.ts'
import type { ReplicaValueOrNil } from '../../../protocols/quorum/versions.ts'
import type { FinishedRun, StoryValue, ValueExplanation } from '../../story/labStory.ts'
import { eventAt } from '../../story/storyParts.ts'

export type FinishedQuorumRun = FinishedRun<QuorumNodeState, QuorumConfig, Fact, QuorumAction>

export type QuorumValue = StoryValue<FinishedQuorumRun>

/** A result with its reason. */
export interface QuorumFinding {
  readonly kind: string
  readonly outcome: string
  readonly isBad?: boolean
  /** The reason for a key step, which names the faults that the trace shows. */
  readonly cause: Sentence
  /** Replaces `cause` in a conclusion, where only an experiment may name a fault. Empty if the faults say everything. */
  readonly mechanism?: Sentence | undefined
}

/** The result of one read, write or anti-entropy round. */
export interface QuorumRequestFinding extends QuorumFinding {
  readonly step: number
  /** Equal in two runs if the same request had the same result and, if it went wrong, the same cause. */
  readonly signature: string
  readonly verb: 'put' | 'get' | 'antiEntropy'
  readonly invokedStep: number
  /** Names the request, such as "the second read". */
  readonly subject: string
  readonly key?: string
}

/** @param step the step in which the request ends. */
export const explainQuorumFinding = (
  { kind, outcome, cause, mechanism = cause }: QuorumFinding,
  step: number,
): ValueExplanation => ({
  kind,
  outcome: capitalize(outcome),
  mechanisms: eventAt(step, mechanism),
})

export const isStaleQuorumRead = ({ judgement }: UserOperation): boolean =>
  (judgement as QuorumOperationVerdict | undefined)?.get?.fresh === false

export const formatShortReplicaValue = (copy: ReplicaValueOrNil): string =>
  truncateQuorumLabel(formatReplicaValue(copy))
