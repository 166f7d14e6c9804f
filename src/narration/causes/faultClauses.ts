// The only words in which a conclusion names a fault.
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { isRoutineStep, type MessageRecord } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { isAction } from '../../engine/run/commonActions.ts'
import { kindOfHandlerInput } from '../../engine/run/stableNamesOfSteps.ts'
import { appendToGroup, distinctItems } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { joinSentences, say } from '../sentence.ts'
import { nodeNounPhrase } from '../stepSentence.ts'
import type { AnyProtocol, Cause, FinishedRun } from '../story/labStory.ts'
import { nameActionTarget, nameKindOfMessage } from './changeNames.ts'
import { listMessagesLostByChange } from './experimentEvidence.ts'
import { doesChangeHitMessage } from './faultTargets.ts'

/** The predicates for one target and for several, and the plural noun for many targets. */
const PREDICATES: Readonly<Record<string, readonly [one: string, several: string, noun: string]>> = {
  crash: ['crashed', 'crashed', 'nodes'],
  recover: ['recovered', 'recovered', 'nodes'],
  drop: ['was lost', 'were lost', 'messages'],
  delay: ['was delayed', 'were delayed', 'messages'],
  duplicate: ['was duplicated', 'were duplicated', 'messages'],
  deliver: ['arrived early', 'arrived early', 'messages'],
  wipe: ['lost its disk', 'lost their disks', 'nodes'],
  clockSkew: ['has a wrong clock', 'have wrong clocks', 'nodes'],
  refuse: ['refused writes', 'refused writes', 'nodes'],
  slow: ['ran slowly', 'ran slowly', 'nodes'],
  stall: ['replied slowly', 'replied slowly', 'nodes'],
  pause: ['paused', 'paused', 'nodes'],
  removeAgent: ['was removed', 'were removed', 'agents'],
}

const FIXED_CLAUSES: Readonly<Record<string, string>> = {
  heal: 'the network partition ended',
  failMaster: 'the master crashed',
  failPart: 'randomly chosen nodes crashed',
}

/** A recovery follows its fault. A partition comes late, because "isolated node 1 and node 2 crashed" is easy to misread. */
const LAST_VERBS: readonly string[] = ['recover', 'partition', 'heal']

const MAX_NAMED_TARGETS = 3

interface FaultContext {
  readonly protocol: AnyProtocol
  readonly run: FinishedRun
  /** The lost message that the story holds responsible, if any. */
  readonly lostMessage: MessageId | undefined
  /** Whether to count several targets instead of naming them, and to omit the details of messages and partitions. */
  readonly isBrief: boolean
  /** Whether each of the changes alone leads to the same value. */
  readonly isEachEnough: boolean
}

/** The action `slow` can also restore a node's speed, and then has no predicate. */
const verbOfCause = ({ change: { action } }: Cause): string =>
  action === undefined || (action.do === 'slow' && Number(fieldsOf(action).factor) <= 1) ? '' : action.do

/** Returns a clause such as "because w1 and w2 crashed". */
export function describeFaults(context: FaultContext, causes: readonly Cause[]): Sentence {
  const byVerb = new Map<string, Cause[]>()
  for (const cause of causes) appendToGroup(byVerb, verbOfCause(cause), cause)
  const clauses = [...byVerb]
    .sort(([a], [b]) => LAST_VERBS.indexOf(a) - LAST_VERBS.indexOf(b))
    .map(([verb, group]) => describeFaultsOfVerb(context, verb, group))
  const reason = clauses.every((clause) => clause !== undefined)
    ? joinSentences(clauses)
    : say`of ${joinSentences(causes.map(({ change }) => change.name))}`
  return say`because ${reason}${context.isEachEnough ? ` (${causes.length === 2 ? 'either' : 'each'} alone is enough)` : ''}`
}

function describeFaultsOfVerb(context: FaultContext, verb: string, causes: readonly Cause[]): Sentence | undefined {
  const { protocol, run, isBrief } = context
  const maxTargets = isBrief ? 1 : MAX_NAMED_TARGETS
  if (verb === 'partition') {
    const effects = withoutRepetitions(causes.map((cause) => describeEffectOfPartition(context, cause)))
    const [first = [], second] = effects
    if (isBrief || effects.length > 2)
      return [`the network was partitioned${effects.length > 1 ? ` ${causes.length} times` : ''}`]
    return second ? say`one network partition ${first} and another ${second}` : say`the network partition ${first}`
  }
  const [one, several, noun] = PREDICATES[verb] ?? []
  if (one === undefined) return verb in FIXED_CLAUSES ? [FIXED_CLAUSES[verb] as string] : undefined
  const targets = withoutRepetitions(
    causes.map(
      ({ change: { action, step } }) => (action && step && nameActionTarget(protocol, run, action, step)) || [],
    ),
  )
  const count = noun === 'messages' ? causes.length : targets.length
  const kind = isBrief && count === 1 && nameKindOfMessage(protocol, run, causes[0]?.change.action)
  if (kind) return [`a message “${kind}” ${one}`]
  if (count === 1) return say`${targets[0] ?? ''} ${one}`
  return count > maxTargets || count > targets.length
    ? [`${count} ${noun} ${several}`]
    : say`${joinSentences(targets)} ${several ?? ''}`
}

const withoutRepetitions = (phrases: readonly Sentence[]): Sentence[] => [
  ...new Map(phrases.map((phrase) => [JSON.stringify(phrase), phrase])).values(),
]

/** Names the nodes whose messages the partition has stopped, or else the node that it has isolated. */
function describeEffectOfPartition({ protocol, run, lostMessage }: FaultContext, cause: Cause): Sentence {
  const nameNode = protocol.story?.nameNode ?? nodeNounPhrase
  const isHit = (record: MessageRecord | undefined): record is MessageRecord =>
    record !== undefined && doesChangeHitMessage(run, cause.change, record)
  const separate = ({ from, message }: MessageRecord) => {
    const isAlike = (other: MessageRecord) =>
      other.from === from && kindOfHandlerInput(other.message) === kindOfHandlerInput(message) && isHit(other)
    const receivers = distinctItems(run.recording.messages.filter(isAlike).map(({ to }) => to))
    const others =
      receivers.length > MAX_NAMED_TARGETS
        ? [`${receivers.length} nodes`]
        : joinSentences(receivers.map((to) => nameNode(to)))
    return say`separated ${nameNode(from)} from ${others}`
  }
  const { action } = cause.change
  const groups = action && isAction(action, 'partition') ? action.groups : []
  const isSingled = groups.length === 2 && groups.flat().length > 2
  const [isolated] = (isSingled && groups.find((group) => group.length === 1)) || []
  const named = run.recording.message(lostMessage ?? -1)
  // A node that has joined after the partition is in no group, so it is cut off too.
  const isOfOthers = isHit(named) && named.from !== isolated && named.to !== isolated
  if (isolated !== undefined && !isOfOthers) return say`isolated ${nameNode(isolated)}`
  if (isHit(named)) return separate(named)
  const lost = listMessagesLostByChange(run, cause).filter(({ message }) => isHit(message))
  const first = lost.find(({ step }) => !isRoutineStep(step)) ?? lost[0]
  if (first) return separate(first.message)
  const [side = []] = groups.toSorted((a, b) => a.length - b.length)
  return groups.length === 2 && side.length <= MAX_NAMED_TARGETS
    ? say`separated ${joinSentences(side.map((node) => nameNode(node)))} from the other side`
    : ['split the nodes']
}
