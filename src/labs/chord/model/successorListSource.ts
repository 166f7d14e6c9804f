import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'

/**
 * Returns the two parts from which a node builds its new successor list when the reply to stabilize() arrives (CS162
 * slide 30). The first part, `own`, is the replying node `from`, preceded by the new successor if that is a different
 * node. The second part, `list`, is the replying node's successor list.
 *
 * @param after the node's successor list after the step.
 */
export function findPartsOfNewSuccessorList(focus: DisplayedStepDetails, id: DhtId, after: readonly DhtId[]) {
  const step = focus.lastStep
  if (step?.kind !== 'message' || step.node !== id) return undefined
  const message = step.input as ChordMessage
  const list = message.kind === 'predecessor' || message.kind === 'successors' ? message.successors : undefined
  if (list === undefined) return undefined
  const from = step.from as DhtId
  const head = after[0]
  return { own: head === undefined || head === from ? [from] : [head, from], from, list }
}
