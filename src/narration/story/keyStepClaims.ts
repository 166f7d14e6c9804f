import type { Address } from '../../engine/kernel/role.ts'
import { findStepNumbersOfKeySteps } from '../../engine/record/keySteps.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Sentence, SentenceSegment } from '../../engine/record/stepNote.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { ascendingBy, withoutItem } from '../../engine/text/collections.ts'
import { changedValueInSentence, nodeInSentence } from '../sentence.ts'

/** A key step together with its step number in a recorded run. */
export interface KeyStepWithStepNumber {
  readonly step: number
  readonly definition: ScenarioKeyStep
  /** True if the lab's story chose the key step, and no author wrote it. */
  readonly isDerived?: boolean
  /** True for the last derived key step, which is about the whole run. */
  readonly isConclusion?: boolean
  /** The headline of a derived key step. `definition.claim` has the same text, which is not markup. */
  readonly headline?: Sentence
}

/**
 * Finds the step number of each key step. Omits key steps whose event does not occur in the run.
 *
 * @param byEvent whether to also search by event name, which requires naming every event of the run.
 */
export function locateKeySteps(
  recording: Recording,
  keySteps: readonly ScenarioKeyStep[],
  byEvent: boolean,
): KeyStepWithStepNumber[] {
  const steps = findStepNumbersOfKeySteps(recording, keySteps, byEvent)
  return keySteps
    .flatMap((definition, i) => (steps[i] === undefined ? [] : { step: steps[i], definition }))
    .sort(ascendingBy('step'))
}

/**
 * Matches a letter or digit. In a headline, `*` and `[` are not markup if they touch such a character, as in `2*f` or
 * `a[0]`. Chinese and other scripts without spaces are left out, because in them even real markup touches a letter.
 */
export const LETTER_OR_DIGIT_REGEX = /[\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{N}_]/u
const WORD = LETTER_OR_DIGIT_REGEX.source

/** Matches `*highlighted text*` in a headline. It does not match the multiplication signs in `2*f+1` or `2 * f`. */
export const HEADLINE_HIGHLIGHT_MARKUP_REGEX = new RegExp(
  String.raw`((?<!${WORD}|[)\]*])\*(?!\s)[^*]+(?<!\s)\*(?!${WORD}|\*))`,
  'gu',
)

/**
 * Matches a node's name in brackets, such as `[50]`. It does not match an index (`a[50]`) or an interval (`[1, 5]`).
 */
const NODE_NAME = new RegExp(String.raw`(?<!${WORD}(?:\[[^[\]]*\])*)\[([^[\](),]+)\]`, 'gu')

/**
 * Parses the claim (headline) of a key step into a sentence: `*text*` is highlighted, and `[name]` refers to a node.
 *
 * @param addresses the nodes of the run. If omitted, every name in brackets counts as a node.
 */
export function parseKeyStepHeadline(claim: string, addresses?: readonly Address[]): Sentence {
  const parseNode = (name: string): SentenceSegment => {
    const address = addresses === undefined ? name : addresses.find((known) => String(known) === name)
    return address === undefined ? `[${name}]` : nodeInSentence(address)
  }
  const parseText = (text: string) => text.split(NODE_NAME).map((part, i) => (i % 2 === 1 ? parseNode(part) : part))
  return withoutItem(
    claim
      .split(HEADLINE_HIGHLIGHT_MARKUP_REGEX)
      .flatMap((part, i) => (i % 2 === 1 ? [changedValueInSentence(part.slice(1, -1))] : parseText(part))),
    '',
  )
}

/** Removes the asterisks around highlights and the brackets around node names from a claim. */
export const stripHeadlineMarkup = (claim: string): string => sentenceToText(parseKeyStepHeadline(claim))

/** Returns a short form of a key step's headline (`claim`): the text before the first colon, without markup. */
export function shortenKeyStepHeadline(claim: string): string {
  return stripHeadlineMarkup(claim).replace(/:\s.*$|\.$/s, '')
}
