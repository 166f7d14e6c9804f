import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { say, splitAfterFirstSentence } from '../sentence.ts'
import { formatJobNode } from './jobFaults.ts'
import type { Conclusion, FinishedRun } from './labStory.ts'
import { isShortEnoughForConclusion } from './storyParts.ts'

/**
 * Answers a further crash or recovery that came too late to matter. Otherwise the conclusion would stay the same, as if
 * the app had ignored the change. The answer replaces the second sentence, which explains the earlier changes.
 *
 * @param findReason returns why the step cannot affect the result, or nothing if it can.
 */
export function withLateChange(
  { changes }: Pick<FinishedRun, 'changes'>,
  conclusion: Conclusion,
  findReason: (step: Step) => string | false | undefined,
  nameNode: (node: string) => Sentence = formatJobNode,
): Conclusion {
  const step = changes.length > 1 ? changes.at(-1)?.step : undefined
  const reason = (step?.kind === 'crash' || step?.kind === 'recover') && findReason(step)
  if (!reason) return conclusion
  const change = say`${step.kind === 'crash' ? 'crash' : 'recovery'} of ${nameNode(String(step.node))}`
  const says = say`${splitAfterFirstSentence(conclusion.says)[0]} The later ${change} does not change this result, because ${reason}.`
  return isShortEnoughForConclusion(says) ? { ...conclusion, says } : conclusion
}
