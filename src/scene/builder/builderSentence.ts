import type { Address } from '../../engine/kernel/role.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { isAction, isMessageAction } from '../../engine/run/commonActions.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA, splitCamelCase } from '../../engine/text/plural.ts'
import { say } from '../../narration/sentence.ts'
import { nodeNounPhrase } from '../../narration/stepSentence.ts'
import type { AnyProtocol } from '../../narration/story/labStory.ts'
import type { BuilderRules } from './builderRules.ts'
import type { RecordedGesture } from './gestures.ts'

/** The sentence counts any earlier gestures. */
const MAX_NAMED_GESTURES = 3

const MESSAGE_VERBS = { drop: 'dropped', delay: 'delayed', duplicate: 'duplicated', deliver: 'delivered' } as const

/** A run of "Build your own". */
export interface BuiltRun {
  readonly protocol: AnyProtocol
  readonly scenario: Scenario
  readonly recording: Recording
  readonly gestures: readonly RecordedGesture[]
}

const formatNodes = (nodes: readonly Address[]): string =>
  LIST_WITHOUT_SERIAL_COMMA.format(nodes.map((node) => sentenceToText(nodeNounPhrase(node))))

/** Completes "You …", as in "crashed w3". */
export function nameGesture(rules: BuilderRules, run: BuiltRun, { actions, step }: RecordedGesture): string {
  const before = run.recording.frame(step - 1)
  const named = rules.nameGesture(actions, before)
  const [first] = actions
  if (named !== undefined || first === undefined) return named ?? ''
  if (isAction(first, 'crash', 'recover'))
    return `${first.do === 'crash' ? 'crashed' : 'recovered'} ${formatNodes(actions.flatMap(({ node }) => node ?? []))}`
  if (isAction(first, 'partition')) return 'partitioned the network'
  if (isAction(first, 'heal')) return 'healed the partition'
  if (!isMessageAction(first)) return `chose “${splitCamelCase(first.do)}”`
  const label = run.protocol.label(run.recording.message(first.message)?.message, before)
  return `${MESSAGE_VERBS[first.do]} the message “${label}”`
}

/** Returns the last step at which the user acted on a settled system, or 0. */
export function findLastSettledStep({ protocol, recording, gestures }: BuiltRun, lastStep = recording.length): number {
  const wasSettled = ({ actions: [first], step }: RecordedGesture) => {
    if (step > lastStep) return false
    const before = recording.frame(step - 1)
    // A changed setting can move a timed action into the middle of the work.
    return first?.at_step === undefined && protocol.progress?.hasUnfinishedWork?.(before) !== true
  }
  return (gestures.findLast(wasSettled)?.step ?? 1) - 1
}

/**
 * Names the user's gestures since the system last settled, and says what has changed since then.
 *
 * @param setting the name of a setting that the user has just changed. It applies from the start of the run.
 */
export function describeSettledRun(rules: BuilderRules, run: BuiltRun, setting?: string): Sentence {
  const { scenario, recording } = run
  const start = findLastSettledStep(run)
  const gestures = run.gestures.filter(({ step }) => step > start)
  const [before, after] = [recording.frame(start), recording.frame(recording.length)]
  const change = rules.describeChange({ scenario, before, after, gestures })
  if (gestures.length === 0) return setting === undefined ? change : say`You changed ${setting}. ${change}`
  const earlier = gestures.length - MAX_NAMED_GESTURES
  const subject = earlier > 0 ? `After ${formatCount(earlier, 'other action')}, you` : 'You'
  const opening = setting === undefined ? subject : `You changed ${setting}, and the run was repeated. ${subject}`
  const names = gestures.slice(-MAX_NAMED_GESTURES).map((gesture) => nameGesture(rules, run, gesture))
  return say`${opening} ${names.join(', then ')}. ${change}`
}
