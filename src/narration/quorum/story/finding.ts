import type { Fact } from '../../../engine/kernel/fact.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumOperationVerdict } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { formatReplicaValue, type QuorumNodeState, truncateQuorumLabel } from '../../../protocols/quorum/messages.ts'
import type { ReplicaValueOrNil } from '../../../protocols/quorum/versions.ts'
import { say } from '../../sentence.ts'
import type { FinishedRun } from '../../story/labStory.ts'
import { outcomeInSentence, type RunFinding } from '../../story/storyParts.ts'

export type FinishedQuorumRun = FinishedRun<QuorumNodeState, QuorumConfig, Fact, QuorumAction>

/** A clause about one node. Nodes with the same words before and after them share a clause. */
export interface ReplicaObstacle {
  readonly before?: string
  readonly node: Address
  readonly after?: string
  /** The verb of the action behind the obstacle, and the message that the obstacle has stopped. */
  readonly fault?: string
  readonly message?: MessageRecord
}

export interface OperationFinding extends RunFinding {
  /** Whether a read may miss a write, because that write had not completed when the read began. */
  readonly isDuringWrite?: boolean
  /** The obstacles that `cause` names. */
  readonly obstacles?: readonly (ReplicaObstacle | undefined)[]
}

/** The outcome of one read, write or anti-entropy comparison. */
export interface QuorumFinding extends OperationFinding {
  /** The ID of the result in the run's outcome. */
  readonly id: string
  readonly label: string
  readonly step: number
  /** Equal in two runs if the same request had the same result and, if it went wrong, the same cause. */
  readonly signature: string
  readonly verb: 'put' | 'get' | 'compare'
  readonly operation?: number
  /** Names the request, such as "the second read". */
  readonly subject?: string | undefined
  readonly key?: string
}

export function stateQuorumOutcome({ outcome, cause, isBad }: RunFinding, isHighlighted = true): Sentence {
  const text = capitalize(outcome)
  return say`${isHighlighted ? outcomeInSentence(text, isBad) : text}, because ${cause}.`
}

export const isStaleQuorumRead = ({ judgement }: UserOperation): boolean =>
  (judgement as QuorumOperationVerdict | undefined)?.get?.fresh === false

export const formatShortReplicaValue = (copy: ReplicaValueOrNil): string =>
  truncateQuorumLabel(formatReplicaValue(copy))
