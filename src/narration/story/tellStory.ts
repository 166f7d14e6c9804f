import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type Step } from '../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { doAllResultChecksPass, resultSnapshotOfFrame } from '../../engine/run/resultSnapshot.ts'
import { ascendingBy, isNotUndefined } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import { changedValueInSentence, say } from '../sentence.ts'
import { narrateStep, nodeNounPhrase } from '../stepSentence.ts'
import { type Conclusion, describeUserCodeFailure } from './concludeRun.ts'
import { type KeyStepWithStepNumber, parseKeyStepHeadline } from './keyStepClaims.ts'
import type { AnyProtocol, FinishedRun, StoryStep, UserChange } from './labStory.ts'

/** Of many actions, only the first and the latest ones become key steps. */
const MAX_LATEST_CHANGES = 2

export const listChangesWithKeySteps = ({ changes }: Pick<FinishedRun, 'changes'>): UserChange[] =>
  changes.filter((_, i) => i === 0 || i >= changes.length - MAX_LATEST_CHANGES)

/**
 * Returns the key steps of a run. An author's key steps are kept up to the user's first change, and the lab's story
 * takes over from there.
 *
 * @param changedAtStep the first step that differs from the run for which `written` was written. 0 if there is none.
 */
export function tellStoryOfRun(
  protocol: AnyProtocol,
  run: FinishedRun,
  written: readonly KeyStepWithStepNumber[],
  changedAtStep: number,
  conclusion: Omit<Conclusion, 'statements'> | undefined,
): KeyStepWithStepNumber[] {
  const { recording } = run
  const byStep = new Map<number, StoryStep>()
  for (const change of listChangesWithKeySteps(run)) {
    const { step } = change
    // A machine crashes one node at a time, and only its last step describes the crash.
    if (step.kind === 'crash' && isRoutineStep(step)) continue
    byStep.set(step.index, {
      step: step.index,
      label: labelUserChange(change),
      headline: narrateStep(step, protocol, run.end),
    })
  }
  for (const undoing of describeScriptedRecoveries(run)) byStep.set(undoing.step, undoing)
  // If the lab names a step twice, its first choice wins.
  for (const chosen of (protocol.story?.keySteps(run) ?? []).toReversed()) byStep.set(chosen.step, chosen)
  if (conclusion !== undefined && !conclusion.awaitsUser && recording.length > 0)
    byStep.set(recording.length, {
      step: recording.length,
      label: 'Outcome',
      headline: conclusion.says,
      ...(conclusion.subjects && { subjects: conclusion.subjects }),
      ...(conclusion.show && { show: conclusion.show }),
    })
  const last = recording.step(recording.length)
  if (conclusion?.awaitsUser && last)
    byStep.set(last.index, { step: last.index, label: 'Your turn', headline: narrateStep(last, protocol) })
  const derived = [...byStep.values()]
    .filter(({ step }) => step >= changedAtStep)
    .map((chosen) => ({ ...toKeyStep(chosen), isConclusion: chosen.headline === conclusion?.says }))
  return [...written.filter(({ step }) => step < changedAtStep), ...derived].sort(ascendingBy('step'))
}

const toKeyStep = ({ step, headline, ...rest }: StoryStep): KeyStepWithStepNumber => ({
  step,
  headline,
  definition: { at: '', claim: sentenceToText(headline), check: [], subjects: {}, ...rest },
  isDerived: true,
})

/** Inserts the lab's essential key steps between those of a scenario file. The author's key step wins a tie. */
export function withEssentialKeySteps(
  { story }: AnyProtocol,
  recording: Recording,
  written: readonly KeyStepWithStepNumber[],
): KeyStepWithStepNumber[] {
  const steps = written.map(({ step }) => step)
  const definitions = written.map(({ definition }) => definition)
  const added = (story?.essentialKeySteps?.(recording, definitions) ?? []).filter(
    ({ step }) => step > Math.min(...steps) && step < Math.max(...steps) && !steps.includes(step),
  )
  return [...written, ...added.map(toKeyStep)].sort(ascendingBy('step'))
}

/** A lesson's own actions go on after the user's change. If one ends a fault, that fault must not just disappear. */
function describeScriptedRecoveries({ recording, changes }: FinishedRun): StoryStep[] {
  const isScripted = ({ action, index }: Step) =>
    action !== undefined && !changes.some(({ step }) => step.index === index)
  const findAfter = (change: UserChange | undefined, matches: (step: Step) => unknown) =>
    change && recording.steps.slice(change.step.index).find(matches)
  const crash = changes.findLast(({ step }) => step.kind === 'crash')
  const ends = [
    findAfter(
      changes.findLast(({ step }) => step.kind === 'partition') ?? changes[0],
      ({ kind, index }) => kind === 'heal' && recording.frame(index - 1).networkPartition,
    ),
    findAfter(crash, ({ kind, node }) => kind === 'recover' && node === crash?.step.node),
  ]
  return ends
    .filter(isNotUndefined)
    .filter(isScripted)
    .map(({ index, node }) => ({
      step: index,
      label: node === null ? 'Partition heals' : 'Recovery',
      headline:
        node === null
          ? say`${changedValueInSentence('The partition heals')}, as planned in this scenario, so messages can cross the network again.`
          : say`${nodeNounPhrase(node, true)} ${changedValueInSentence('recovers')}, as planned in this scenario, so it receives messages again.`,
    }))
}

const CHANGE_LABELS: Readonly<Record<string, string>> = {
  partition: 'Partition',
  heal: 'Partition heals',
  drop: 'Message lost',
  delay: 'Message delayed',
  duplicate: 'Duplicate',
  deliver: 'Early delivery',
}

export function labelUserChange({ action, step: { kind, node, milestone } }: UserChange): string {
  if (node !== null && (kind === 'crash' || kind === 'recover')) {
    const name = typeof node === 'number' ? sentenceToText(nodeNounPhrase(node, true)) : node
    return `${name} ${kind === 'crash' ? 'crashes' : 'recovers'}`
  }
  return CHANGE_LABELS[kind] ?? milestone?.label ?? capitalize(action.do.replace(/_|(?=[A-Z])/g, ' ').toLowerCase())
}

/** Returns an author's headline, unless its checks fail in this run or a function that the user wrote fails. */
export function findWrittenHeadline(
  protocol: AnyProtocol,
  recording: Recording,
  { step, definition, isDerived }: KeyStepWithStepNumber,
  frame = recording.frame(step),
): Sentence | undefined {
  if (isDerived || describeUserCodeFailure(protocol, recording) !== undefined) return undefined
  if (!doAllResultChecksPass(definition, resultSnapshotOfFrame(protocol, frame))) return undefined
  // Use the nodes of the whole run, because the headline may name a node that does not exist yet at this step.
  return parseKeyStepHeadline(definition.claim, recording.addressesAt(recording.length))
}
