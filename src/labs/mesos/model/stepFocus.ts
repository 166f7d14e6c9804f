import { distinctItems } from '../../../engine/text/collections.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { type DisplayedStepDetails, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { SceneKeyStep } from '../../../scene/sceneInput.ts'
import { type VisibleMessage, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { MesosFrame } from '../typedRun.ts'
import { isRoutineMesosMessage } from './mainMoves.ts'

/** The nodes that the figure outlines, and the messages that it draws. */
export interface MesosStepFocus extends DisplayedStepDetails {
  readonly messages: readonly VisibleMessage[]
  /** The amounts that an author's key step is about, such as `<6 CPU, 4 GB>`. */
  readonly amounts?: readonly string[]
  /** The nodes that an author's statement is about. A question has none, because its answer may depend on any node. */
  readonly subjects?: DisplayedStepDetails['nodes']
}

/**
 * A key step explains one idea, so it leaves out unrelated messages. If an author wrote it, the outlined
 * nodes are its subjects and the nodes that exchange its messages, if these are drawn.
 */
export function getMesosStepFocus(
  frame: MesosFrame,
  keyStep: SceneKeyStep | undefined,
  showsMessages: boolean,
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
  const { nodes: named = [], parts: amounts = [] } = keyStep?.subjects ?? {}
  // An outcome is about the whole run, so the agent that happened to act last gets no outline.
  if (keyStep?.isConclusion && keyStep.step === frame.cursor) return { ...details, messages, nodes: named }
  if (keyStep === undefined || keyStep.isDerived) return { ...details, messages }
  const ends = messages.flatMap(({ record, look }) => (look.tone === 'told' ? [record.from, record.to] : []))
  const nodes = distinctItems(showsMessages ? [...named, ...ends] : named)
  return { ...details, nodes, messages, amounts, subjects: keyStep.isQuestion ? [] : named }
}
