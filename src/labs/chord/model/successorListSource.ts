import type { Step } from '../../../engine/record/step.ts'
import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'

/**
 * The parts from which a node builds its new successor list: nodes that it already has pointers to, and the list in a
 * reply.
 */
export interface SuccessorListInputs {
  readonly own: readonly DhtId[]
  readonly from: DhtId
  readonly list: readonly DhtId[]
}

/**
 * Returns the parts that a node combines when the reply to stabilize() arrives (CS162 slide 30): its new successor, the
 * replying node, and that node's list.
 *
 * @param after the node's successor list after the step.
 */
export function findSuccessorListInputs(
  focus: DisplayedStepDetails,
  id: DhtId,
  after: readonly DhtId[],
): SuccessorListInputs | undefined {
  const step = focus.lastStep
  const list = step && receivedSuccessors(step)
  if (step === undefined || list === undefined || step.node !== id) return undefined
  const from = step.from as DhtId
  const head = after[0]
  return { own: head === undefined || head === from ? [from] : [head, from], from, list }
}

function receivedSuccessors({ kind, input }: Step<unknown>): readonly DhtId[] | undefined {
  if (kind !== 'message') return undefined
  const message = input as ChordMessage
  if (message.kind !== 'predecessor' && message.kind !== 'successors') return undefined
  return message.successors
}
