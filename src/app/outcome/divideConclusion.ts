import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { splitAfterFirstSentence } from '../../narration/sentence.ts'
import { currentConclusion } from '../../store/player/keySteps.ts'
import { finishedRunOf } from '../../store/session/finishedRunOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** A longer conclusion needs a third line beside the action buttons. In characters. */
const MAX_HEADLINE_LENGTH = 180
/** A shorter first sentence states the outcome without its cause, so it cannot be the whole headline. */
const MIN_HEADLINE_LENGTH = 80

/** Divides a long conclusion into a headline with the outcome and its cause, and a detail for the outcome's card. */
export function divideConclusion(opened: LoadedRun): { headline: Sentence; detail: string } | undefined {
  const conclusion = currentConclusion(opened)
  if (conclusion === undefined || sentenceToText(conclusion).length <= MAX_HEADLINE_LENGTH) return undefined
  // After a further crash or recovery, the second sentence may be the only answer to that change.
  const { changes } = finishedRunOf(opened)
  const lastKind = changes.length > 1 && changes.at(-1)?.step.kind
  if (lastKind === 'crash' || lastKind === 'recover') return undefined
  const [headline, rest] = splitAfterFirstSentence(conclusion)
  const detail = sentenceToText(rest)
  return detail && sentenceToText(headline).length >= MIN_HEADLINE_LENGTH ? { headline, detail } : undefined
}
