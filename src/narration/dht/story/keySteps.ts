import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { includesKind, isNotUndefined } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { say } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep, stepOfFirstChange } from '../../story/storyParts.ts'
import { dhtNodeInSentence as node, dhtNodeAtSentenceStart as subject } from '../sentences.ts'
import { type DhtStoryRules, type FinishedDhtRun, listMembershipChanges, verbOfDhtStep } from './dhtRun.ts'

const MAX_PROTOCOL_STEPS = 4
const MAX_HEADLINE_LENGTH = 150
/** Marks the facts that are a request's hops. Several hops become key steps, each labeled with its node. */
export const DHT_HOP_LABEL = 'Next hop'

/**
 * Chooses the key steps of a run: the start, the latest changes of membership, the first lost message, and the first
 * step of each kind in `labels`. Steps after the user's change are preferred.
 *
 * @param ownership says which node a key belongs to.
 * @param labels the label for each kind of fact that is worth a key step, most important first.
 * @param since the step of the change that the key steps should explain.
 */
export function chooseDhtKeySteps(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  ownership: string,
  labels: Readonly<Record<string, string>>,
  since = stepOfFirstChange(run),
): StoryStep[] {
  const { recording } = run
  const count = formatCountWithSeparators(recording.addressesAt(0).length, 'node')
  const keySteps: StoryStep[] = [createStartStep(say`The run starts with ${count}. ${ownership}.`)]
  for (const step of listMembershipChanges(run).slice(-2)) keySteps.push(...describeMembershipChange(run, step))

  const loss = recording.messages.find(({ lost, endStep }) => lost !== undefined && endStep >= since)
  if (loss !== undefined) {
    const message = say`“${rules.formatMessage(loss.message)}” from ${node(loss.from)} to ${node(loss.to)}`
    const reason =
      loss.lost === 'partition' ? say`the network partition blocked ${message}` : say`the message ${message} was lost`
    const headline = say`${subject(loss.to)} receives nothing, because ${reason}.`
    const down = say`${subject(loss.to)} is down, so it never receives “${rules.formatMessage(loss.message)}” from node ${loss.from}.`
    keySteps.push({
      step: loss.endStep,
      label: 'Message lost',
      headline: loss.lost === 'receiverDown' ? down : headline,
    })
  }

  const candidates = Object.entries(labels).flatMap(([kind, label]) => {
    const isHop = label === DHT_HOP_LABEL
    const steps = (run.facts(kind) ?? [])
      .filter(({ fact, step }) => (kind === 'stabilized' ? step.milestone : !isHop || isUserHop(fact)))
      .map(({ step }) => step)
    const later = steps.filter(({ index }) => index >= since)
    // A duplicated request repeats its hops, and two equal key steps would look like a stuck key.
    const isNew = (step: Step, i: number, all: Step[]) => !areEqualAsJson(step.notes, all[i - 1]?.notes)
    return (later.length > 0 ? later : steps)
      .slice(0, 6)
      .filter(isNew)
      .slice(0, isHop ? 3 : 1)
      .map((step) => ({
        step,
        label: kind === 'hopLearned' ? `Node ${step.from} replies` : isHop ? `At node ${step.node}` : label,
      }))
  })
  const chosen = candidates
    .toSorted((a, b) => Number(a.step.index < since) - Number(b.step.index < since))
    .slice(0, MAX_PROTOCOL_STEPS)
  // The run may go on after the user's request has returned.
  const request = recording.operationRecords.findLast(
    ({ invokedStep }) => invokedStep === run.changes.at(-1)?.step.index,
  )
  const result = recording.step(request?.returnedStep ?? 0)
  if (result) chosen.push({ step: result, label: 'Result' })
  return [
    ...keySteps,
    ...chosen.map(({ step, label }) => ({ step: step.index, label, headline: summarizeNotes(step) })),
  ]
}

/** Whether a hop belongs to a user's request, and not to a join or to maintenance. */
function isUserHop(fact: object): boolean {
  const { query, task } = fact as Partial<Record<'query' | 'task', { operation?: number }>>
  const request = query ?? task
  return request === undefined || Boolean(request.operation)
}

const MEMBERSHIP_CHANGES: Readonly<Record<string, readonly [verb: string, headline: string]>> = {
  create: ['starts', 'creates a ring, so it is its own successor'],
  join: ['joins', 'wants to join. It knows only one member, so it asks that member to find its place'],
  leave: ['leaves', 'leaves on purpose, so it can first send its keys to its successor'],
  crash: ['crashes', 'crashes without warning, so no other node knows that it is down'],
  restart: ['restarts', 'restarts, so that it can join the ring again'],
  recover: ['recovers', 'recovers. It still has its keys and pointers, because a crash does not erase them'],
}

function describeMembershipChange({ scenario }: FinishedDhtRun, step: Step): StoryStep[] {
  // Of many simultaneous crashes, only the last one has a sentence.
  if (includesKind(step.facts, 'crashedWithOthers')) {
    const says = step.notes[0]?.says
    const headline = say`${says ?? []}, so many pointers now lead to dead nodes.`
    return says ? [{ step: step.index, label: 'Nodes crash', headline }] : []
  }
  const isRestart = step.kind === 'recover' && scenario.actions[step.action ?? -1]?.do === 'join'
  const [verb, text] = MEMBERSHIP_CHANGES[isRestart ? 'restart' : verbOfDhtStep(step)] as readonly [string, string]
  const id = step.node as DhtId
  return [{ step: step.index, label: `Node ${id} ${verb}`, headline: say`${subject(id)} ${text}.` }]
}

/** Returns as much of a step's narration as fits in a headline. Its first sentence has the reason. */
function summarizeNotes({ notes, node: id }: Step): Sentence {
  const sentences = notes.flatMap(({ says, sends }) => [says, sends && say`It ${sends}`]).filter(isNotUndefined)
  const opening = notes.find(({ says, sends }) => says ?? sends)
  let headline = say`${opening?.says ?? say`${subject(id as DhtId)} ${opening?.sends ?? 'handles the message'}`}.`
  for (const sentence of sentences.slice(1)) {
    const longer = say`${headline} ${sentence}.`
    if (sentenceToText(longer).length > MAX_HEADLINE_LENGTH) break
    headline = longer
  }
  return headline
}
