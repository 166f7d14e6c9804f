import type { Milestone } from '../kernel/milestone.ts'
import type { Address } from '../kernel/role.ts'

/**
 * A piece of a narration sentence. The page draws `node`, `call` (a message) and `key` with the same shapes as in the
 * figure. It highlights `change`, shows `wrong` in red, and gives `condition` the blue of the test that the figure
 * shades. The command line prints all of them as plain text.
 */
export type SentenceSegment =
  | string
  /** `label` is shown in place of the address, the call or the key. */
  | { readonly node: Address; readonly label?: string }
  | { readonly call: string; readonly label?: string }
  | { readonly key: Address; readonly label?: string }
  | { readonly change: string }
  | { readonly wrong: string }
  | { readonly condition: string }

export type Sentence = readonly SentenceSegment[]

/** The narration of a fact. Every field is optional, and the notes of one step are combined. */
export interface StepNote extends StepExplanation, StepTimelineAnnotation {}

/** The part of a note that the timeline needs for every recorded step. */
export interface StepTimelineAnnotation {
  /** Marks the step on the timeline. The narration creates milestones with `defineMilestones`. */
  milestone?: Milestone
  /**
   * Marks the step as routine (uninteresting), such as a heartbeat that changes nothing. Stepping forward or back skips
   * routine steps.
   */
  routine?: true
}

/** The part of a note that is needed only when the step is displayed. */
export interface StepExplanation {
  /**
   * The pseudocode line that is running, as `procedure.line`. The listing highlights the last line that a step reports.
   */
  line?: string
  /** The text shown beside the line: the condition that was evaluated, or the value that was read. */
  value?: string
  /** The result of the condition. Present only if `value` is a condition. */
  outcome?: boolean
  /** The node's decision or state change, as a clause in the present tense: "58 changes its predecessor". */
  says?: Sentence
  /** The message that the node sends, as a clause without a subject: "sends notify(50) to its successor 58". */
  sends?: Sentence
}

/** Converts a sentence to plain text, for the command line, the ARIA live region and search. */
export function sentenceToText(sentence: Sentence): string {
  return sentence.reduce<string>((before, segment) => before + segmentToText(segment, before), '')
}

/** Matches text that already has the noun for the next key, such as "Key " or "keys 8 and ". */
const ENDS_WITH_KEY_NOUN = /\b(key |keys (k?\d+(, | and ))*)$/i

function segmentToText(segment: SentenceSegment, before: string): string {
  if (typeof segment === 'string') return segment
  if ('node' in segment) return segment.label ?? String(segment.node)
  if ('call' in segment) return segment.label ?? segment.call
  if ('key' in segment) return `${ENDS_WITH_KEY_NOUN.test(before) ? '' : 'key '}${segment.label ?? segment.key}`
  if ('condition' in segment) return segment.condition
  return 'change' in segment ? segment.change : segment.wrong
}
