import { distinctItems } from '../../../engine/text/collections.ts'
import { type KeyStepWithStepNumber, parseKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import { OUTCOME_LABEL } from '../../../narration/story/tellStory.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { type DisplayedStepDetails, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { type VisibleMessage, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { MesosFrame } from '../typedRun.ts'
import { isRoutineMesosMessage } from './mainMoves.ts'

/** The nodes that the figure outlines, and the messages that it draws. */
export interface MesosStepFocus extends DisplayedStepDetails {
  readonly messages: readonly VisibleMessage[]
  /** The highlighted words of an author's sentence. */
  readonly highlightedText?: string
  /** The nodes that an author's statement names. A question has none, because its answer may depend on any node. */
  readonly subjects?: DisplayedStepDetails['nodes']
}

/**
 * A key step explains one idea, so it leaves out unrelated messages. If an author wrote its sentence, the outlined
 * nodes are those that the sentence names and those that exchange its messages, if these are drawn.
 */
export function getMesosStepFocus(
  frame: MesosFrame,
  keyStep?: KeyStepWithStepNumber,
  showsMessages = true,
): MesosStepFocus {
  const details = getDisplayedStepDetails(frame)
  const messages = visibleMessages(frame).filter(({ record, look }) => {
    const message = record.message as MesosMessage
    if (keyStep === undefined || look.tone === 'lost' || look.isFeatured) return true
    if (look.tone === 'told') return keyStep.isDerived || !isRoutineMesosMessage(message)
    // A registration is drawn only while the figure moves toward the key step.
    const isRegistration = ['registerAgent', 'registerFramework', 'newMaster'].includes(message.kind)
    return !isRoutineMesosMessage(message) && !(isRegistration && keyStep.step === frame.cursor)
  })
  // An outcome is about the whole run, so the agent that happened to act last gets no outline.
  if (keyStep?.isDerived && keyStep.definition.label === OUTCOME_LABEL && keyStep.step === frame.cursor) {
    const words = keyStep.definition.claim.split(/[\s,.;’]+/)
    return { ...details, messages, nodes: frame.addresses.filter((node) => words.includes(String(node))) }
  }
  if (keyStep === undefined || keyStep.isDerived) return { ...details, messages }
  const marked = parseKeyStepHeadline(keyStep.definition.claim).filter((part) => typeof part === 'object')
  const named = marked.flatMap((part) => ('node' in part ? part.node : []))
  const highlightedText = marked.flatMap((part) => ('change' in part ? part.change : [])).join(' ')
  const ends = messages.flatMap(({ record, look }) => (look.tone === 'told' ? [record.from, record.to] : []))
  const nodes = distinctItems(showsMessages ? [...named, ...ends] : named)
  return { ...details, nodes, messages, highlightedText, subjects: highlightedText.endsWith('?') ? [] : named }
}
