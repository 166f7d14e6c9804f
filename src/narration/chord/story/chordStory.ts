import { greatest } from 'd3-array'
import { distinctItems } from '../../../engine/text/collections.ts'
import { nodesWithWrongPointers } from '../../../protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import { type ChordMessage, type ChordState, formatChordMessageLabel } from '../../../protocols/chord/messages.ts'
import { chordSettingsOf } from '../../../protocols/chord/settings.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { dhtNodeAtSentenceStart, dhtNodeInSentence } from '../../dht/sentences.ts'
import type { DhtStoryRules, DhtValue } from '../../dht/story/dhtRun.ts'
import { createReplicaGuarantee, measureDhtGuarantees, suggestDhtCrashes } from '../../dht/story/guarantees.ts'
import { measureDhtJoinTime } from '../../dht/story/joinValues.ts'
import { chooseDhtKeySteps, DHT_HOP_LABEL } from '../../dht/story/keySteps.ts'
import { measureDhtKeyDamage, measureDhtReplicas } from '../../dht/story/keyValues.ts'
import { measureDhtRequests } from '../../dht/story/requestValues.ts'
import { suggestNextDhtChange } from '../../dht/story/suggestion.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import type { LabStory, StoryStep, StoryValue, SuggestedChange } from '../../story/labStory.ts'
import { findChordProblemsAtEndOfRun } from '../stuckWork.ts'
import { type FinishedChordRun, surveyChordRun } from './chordRun.ts'
import { chooseJoinKeySteps } from './joinKeySteps.ts'
import { measureChordJoins } from './joinValues.ts'
import {
  measureChordFingers,
  measureChordSuccessRate,
  measureSecondChordAnswers,
  measureStaleChordFingers,
} from './lookupValues.ts'
import { measureChordRing, measureOutdatedChordPointers } from './ringValues.ts'
import { measureMachineLoad, measureMisplacedChordKeys, measureMovedChordKeys } from './storageValues.ts'

const KEY_STEP_LABELS = {
  successorDropped: 'Fall back',
  deadSuccessorRemoved: 'Fall back',
  hopTimedOut: 'Timeout',
  successorFound: 'Find successor',
  predecessorChanged: 'Notify',
  stabilized: 'New successor',
  keysReceived: 'Keys move',
  neighborLeft: 'Close the gap',
  hopChosen: DHT_HOP_LABEL,
  hopLearned: DHT_HOP_LABEL,
  queryServed: 'Owner answers',
  predecessorDropped: 'Detect crash',
  fingersChanged: 'Set fingers',
}

/** The stages of a join already tell how its pointers and keys change. */
const LABELS_BESIDE_JOIN_STAGES = Object.fromEntries(
  Object.entries(KEY_STEP_LABELS).filter(
    ([kind]) => !['successorFound', 'predecessorChanged', 'stabilized', 'keysReceived'].includes(kind),
  ),
)

/** Waiting for periodic maintenance on a larger ring would add too many steps. */
const MAX_NODES_TO_WAIT_FOR = 64

/** The ring breaks when all nodes of one successor list crash. */
function suggestBreakingRing({ end }: FinishedChordRun): SuggestedChange<never> | undefined {
  const { best, states } = analyzeChordRing(end)
  if ([...best.values()].includes(null)) return undefined
  const lists = [...states].map(([id, state]) => ({
    id,
    list: distinctItems(successorListOf(state)).filter((one) => states.has(one)),
  }))
  const victims = greatest(lists, ({ id, list }) => (list.includes(id) ? 0 : list.length))
  if (!victims?.list.length || victims.list.includes(victims.id)) return undefined
  return suggestDhtCrashes('Does the ring stay closed', 'ring', victims.list)
}

function rulesOf(run: FinishedChordRun): DhtStoryRules {
  const { scenario } = run
  const { waits } = chordSettingsOf(scenario)
  return {
    guarantees: [
      {
        setting: 'successors',
        applies: liveDhtNodes(run.end).length > scenario.config.successors,
        failure: 'break the ring',
        kindOfCrashes: 'adjacent',
        provoke: () => suggestBreakingRing(run),
      },
      createReplicaGuarantee(run, 'replicas'),
    ],
    formatMessage: (message) => formatChordMessageLabel(message as ChordMessage),
    findOwner: (frame, key) => findKeyOwner(key, liveDhtNodes(frame)),
    routingStateMeasure: 'pointers',
    withoutRetry: waits ? undefined : 'basic Chord does not retry',
  }
}

function measureChordOutcome(run: FinishedChordRun, invariants: readonly StoryValue<FinishedChordRun>[]): DhtValue[] {
  const rules = rulesOf(run)
  const survey = surveyChordRun(run, rules)
  const ring = measureChordRing(survey)
  const allIds = sortIdsAscending(run.end.addresses as readonly DhtId[])
  const work = [...measureChordFingers(survey), ...measureChordJoins(survey)]
  // A broken ring explains the work that is stuck in it. An intact ring is no news after a join.
  const isRingFirst =
    ring.isBad || (!work.some(({ isBad }) => isBad) && survey.lastChange?.index !== survey.joins[0]?.index)
  const { results, costs } = measureDhtRequests(run, rules, [
    ...(isRingFirst ? [ring, ...work] : [...work, ring]),
    ...measureDhtKeyDamage(run, (key) => findKeyOwner(key, allIds)),
    measureMisplacedChordKeys(survey),
  ])
  return [
    ...measureMachineLoad(run),
    ...measureSecondChordAnswers(run),
    ...results,
    ...measureDhtGuarantees(run, rules),
    ...costs,
    ...measureStaleChordFingers(survey),
    ...measureChordSuccessRate(run),
    ...measureMovedChordKeys(survey),
    ...measureDhtReplicas(run, run.scenario.config.replicas),
    measureOutdatedChordPointers(survey),
    ...survey.joins.flatMap((join) => measureDhtJoinTime<ChordState>(run, join, ({ successor }) => successor !== null)),
    // After a change, the ring's own value tells lasting damage, and a passing violation stays in the table.
    ...invariants.map((invariant) => ({
      ...invariant,
      explain:
        invariant.isBad && run.changes.length === 0 && run.originalScenario === undefined
          ? () => ({
              kind: 'invariant',
              outcome: `The ${invariant.label.replace('Invariant', 'invariant')} was violated during the run`,
            })
          : undefined,
    })),
  ]
}

function relabelKeptSuccessor({ recording }: FinishedChordRun, keyStep: StoryStep): StoryStep {
  const { before, after } = recording.step(keyStep.step) ?? {}
  const isKept = keyStep.label === KEY_STEP_LABELS.stabilized && before?.successor === after?.successor
  return isKept ? { ...keyStep, label: 'Stabilize' } : keyStep
}

/** Without its reason, a change from a live successor to a crashed one would look like a bug of the simulation. */
function explainDeadSuccessor({ recording }: FinishedChordRun, keyStep: StoryStep): StoryStep {
  const step = recording.step(keyStep.step)
  const fact = (step?.facts as readonly ChordFact[] | undefined)?.find((one) => one.kind === 'stabilized')
  if (!step || !fact?.isBetween || fact.x !== fact.list[0] || recording.statusAt(fact.x, step.index) !== 'crashed')
    return keyStep
  const reason =
    fact.successor === step.node
      ? 'It is its own successor'
      : say`${dhtNodeAtSentenceStart(step.node as DhtId)} trusts this reply`
  const headline = say`${dhtNodeAtSentenceStart(fact.successor)} still names the crashed ${dhtNodeInSentence(fact.x)} as its predecessor. ${reason}, so it ${changedValueInSentence(`makes node ${fact.x} its successor`)}.`
  return { ...keyStep, label: 'Dead successor', headline }
}

function chooseChordKeySteps(run: FinishedChordRun): StoryStep[] {
  const stages = chooseJoinKeySteps(run)
  // Without an original run to compare with, the key steps explain the latest action.
  const since = run.originalScenario === undefined ? run.changes.at(-1)?.step.index : undefined
  const labels = stages.some(({ step }) => step >= (since ?? 0)) ? LABELS_BESIDE_JOIN_STAGES : KEY_STEP_LABELS
  const others = chooseDhtKeySteps(
    run,
    rulesOf(run),
    'Each key belongs to the first node at or after it on the ring',
    labels,
    since,
  )
  return [...stages, ...others.map((keyStep) => explainDeadSuccessor(run, relabelKeptSuccessor(run, keyStep)))]
}

export const chordStory = {
  keySteps: chooseChordKeySteps,
  outcome: measureChordOutcome,
  workloadSettings: ['keys'],
  suggest(run) {
    const { gaps, unfinished } = surveyChordRun(run, rulesOf(run))
    // The page then offers to repeat the run with successor lists, which is the lesson of a broken ring.
    const needsLists = gaps.length > 0 && run.scenario.config.successors === 1 && unfinished.size === 0
    return needsLists
      ? undefined
      : suggestNextDhtChange(run, rulesOf(run), findChordProblemsAtEndOfRun(run.end, run.scenario, true))
  },
  secondsUntilConsequence({ scenario, end }) {
    const { periods, successors } = chordSettingsOf(scenario)
    const interval = periods?.stabilize
    if (interval === undefined || scenario.actions.at(-1)?.do === 'advance') return undefined
    if (end.addresses.length > MAX_NODES_TO_WAIT_FOR || nodesWithWrongPointers(analyzeChordRing(end)).length === 0)
      return undefined
    // Three rounds correct the neighbors of a change, and each further round corrects one entry of the successor lists.
    return Math.ceil(((typeof interval === 'number' ? interval : interval.max) * (3 + successors)) / 1000)
  },
} satisfies LabStory<FinishedChordRun>
