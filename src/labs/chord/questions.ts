import { distinctItems } from '../../engine/text/collections.ts'
import { describeStepTrigger, type QuizChoice, type QuizQuestionGenerator } from '../../features/predict/question.ts'
import { generateQuestionAboutReceiver } from '../../features/predict/questionGenerators.ts'
import { say } from '../../narration/sentence.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import { formatNodeId } from '../../protocols/dht/notation.ts'
import { CHORD_POINTER_NAMES } from './model/pointerChanges.ts'

/**
 * The pseudocode lines of the procedures that can change a pointer. Predict mode asks "Which pointer changes?" at all
 * of these lines, even in steps that change no pointer. If it asked only when a pointer changes, the user could always
 * rule out the answer "No pointer changes".
 */
const POINTER_UPDATE_LINES = /^(?:join|stabilize|notify|rectify)\./

const askPointer: QuizQuestionGenerator<ChordConfig> = (step, trace) => {
  if (step.kind !== 'message' || !step.notes.some(({ line = '' }) => POINTER_UPDATE_LINES.test(line))) return undefined
  const stateOf = (id: number, cursor: number) => trace.recording.stateAt(id, cursor) as ChordState | undefined
  const stateBefore = step.before as ChordState | undefined
  const ids = distinctItems([step.node, step.from, stateBefore?.predecessor]).filter((id) => typeof id === 'number')
  const pointers = sortIdsAscending(ids).flatMap((id) =>
    CHORD_POINTER_NAMES.map((kind): QuizChoice => {
      const [was, is] = [step.index - 1, step.index].map((cursor) => stateOf(id, cursor)?.[kind] ?? 'nil')
      const current = typeof was === 'number' ? formatNodeId(was, trace.config.notation) : was
      const why =
        id === step.node
          ? ''
          : `, because only node ${step.node} runs in this step, and a node can change only its own pointers`
      return {
        label: `Node ${id}’s ${kind}`,
        detail: `currently ${current}`,
        isRight: was !== is,
        // A nil pointer has no arrow, so also highlight its row on the node card.
        figureSelector: `[data-pointer^="${kind} ${id} "]:not([data-tone=old]) > [data-arrow-line], [data-card="${id}"] [data-field=${kind}]`,
        whyNot: `This pointer stays ${current}${why}.`,
      }
    }),
  )
  return {
    kind: 'pointer',
    prompt: say`${describeStepTrigger(step, trace)} Which pointer changes?`,
    choices: [...pointers, { label: 'No pointer changes', isRight: !pointers.some(({ isRight }) => isRight) }],
  }
}

/** The user needs the finger table to predict the next hop, so the question lists the fingers. */
const askHop: QuizQuestionGenerator<ChordConfig> = (step, trace) => {
  const stateBefore = step.before as ChordState | undefined
  if (step.kind !== 'message' || stateBefore === undefined) return undefined
  if (trace.config.routing === 'successor') return undefined
  const fingers = distinctItems(stateBefore.fingers).filter((id) => id !== null)
  if (fingers.length < 2 || !step.notes.some(({ line }) => /^(?:find|lookup)\./.test(line ?? ''))) return undefined
  const draft = generateQuestionAboutReceiver(step, trace)
  return draft && { ...draft, given: `The fingers of node ${step.node} point to nodes ${fingers.join(', ')}.` }
}

export default [askPointer, askHop]
