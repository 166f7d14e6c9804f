import { extent, greatest, rollup, sum } from 'd3-array'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems, isNotUndefined } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { nodesWithWrongPointers } from '../../../protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import { type ChordMessage, formatChordMessageLabel } from '../../../protocols/chord/messages.ts'
import { chordSettingsOf } from '../../../protocols/chord/settings.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { countOwnedKeys, mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import { dhtNodeAtSentenceStart, dhtNodeInSentence, fewDhtNodesInSentence } from '../../dht/sentences.ts'
import { concludeDhtRun } from '../../dht/story/conclusion.ts'
import { type DhtStoryRules, describeDhtJoins, verbOfDhtStep } from '../../dht/story/dhtRun.ts'
import { createReplicaGuarantee, describeDhtGuarantees, suggestDhtCrashes } from '../../dht/story/guarantees.ts'
import {
  describeDhtKeyDamage,
  explainUnavailableDhtKeys,
  mapDhtKeysToHolders,
  measureDhtKeys,
} from '../../dht/story/keyFindings.ts'
import { chooseDhtKeySteps, DHT_HOP_LABEL } from '../../dht/story/keySteps.ts'
import { describeDhtRequestResults, measureFeaturedDhtRequest } from '../../dht/story/requestFindings.ts'
import { suggestNextDhtChange } from '../../dht/story/suggestion.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import type { Conclusion, LabStory, OutcomePart, RunMeasure, StoryStep, SuggestedChange } from '../../story/labStory.ts'
import type { RunFinding } from '../../story/storyParts.ts'
import { findChordProblemsAtEndOfRun } from '../stuckWork.ts'
import { chooseJoinKeySteps } from './joinKeySteps.ts'
import {
  explainCorrectChordRing,
  explainWrongChordPointers,
  type FinishedChordRun,
  findFeaturedJoin,
} from './ringFindings.ts'
import { explainChordFingerTable, explainFailedChordTransfer, explainMovedChordKeys } from './storageFindings.ts'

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
  return suggestDhtCrashes('Does the ring stay closed', victims.list)
}

function rulesOf(run: FinishedChordRun): DhtStoryRules {
  const { scenario } = run
  const { waits, mode, routing: defaultRouting } = chordSettingsOf(scenario)
  const verb = mode === 'iterative' ? 'refers the asking node' : 'forwards it'
  return {
    guarantees: [
      { setting: 'successors', noun: 'successor', failure: 'break the ring', provoke: () => suggestBreakingRing(run) },
      createReplicaGuarantee(run, 'replicas'),
    ],
    formatMessage: (message) => formatChordMessageLabel(message as ChordMessage),
    findOwner: (frame, key) => findKeyOwner(key, liveDhtNodes(frame)),
    describeRouting: (routing = defaultRouting) =>
      routing === 'finger'
        ? `with fingers each node ${verb} to the finger that most closely precedes the key`
        : `without fingers each node ${verb} only to its successor`,
    withoutRetry: waits ? undefined : 'basic Chord does not retry',
  }
}

/** Returns the findings about pointers and keys, most important first. */
function explainRing(run: FinishedChordRun): RunFinding[] {
  const rules = rulesOf(run)
  const view = analyzeChordRing(run.end)
  if (view.live.length === 0) {
    const cause = run.end.addresses.length === 0 ? 'no node has created one yet' : 'every node has crashed or left'
    return [{ kind: 'noRing', outcome: 'There is no ring', cause: say`${cause}`, isBad: run.end.addresses.length > 0 }]
  }
  const wrong = explainWrongChordPointers(run, rules, view)
  const fingers = explainChordFingerTable(run, rules)
  const transfer = explainFailedChordTransfer(run, rules, view, wrong === undefined)
  return [
    transfer,
    ...(wrong ? [wrong] : fingers?.isBad ? [fingers] : [explainCorrectChordRing(run, view), fingers]),
    explainUnavailableDhtKeys(run),
    wrong && fingers?.isBad ? fingers : undefined,
    explainMovedChordKeys(run, view),
  ].filter(isNotUndefined)
}

function measureRing(run: FinishedChordRun): RunMeasure[] {
  const { live, members, best, cycles, ring, states } = analyzeChordRing(run.end)
  const stranded = members.filter((id) => best.get(id) === null)
  const join = findFeaturedJoin(run)
  // The joining node has its own row.
  const skipped = members.filter((id) => id !== join?.node && !ring.includes(id))
  const extent = skipped.length > 0 ? `Skips ${formatCount(skipped.length, 'node')}` : 'Closed'
  const gaps = cycles.length === 1 ? stranded.filter((id) => id !== join?.node) : stranded
  const value = live.length === 0 ? 'None' : gaps.length > 0 ? 'Broken' : cycles.length > 1 ? 'Split' : extent
  // The corrected protocol fills an exhausted successor list with identifiers that belong to no node.
  const endOf = (id: DhtId) => (run.end.addresses.find((other) => other === states.get(id)?.successor) ?? id) as DhtId
  const evidence = distinctItems(gaps.map(endOf))
  const note =
    evidence.length === 0
      ? undefined
      : {
          title: `The ring ends at ${sentenceToText(fewDhtNodesInSentence(evidence))}`,
          text: `${capitalize(sentenceToText(fewDhtNodesInSentence(gaps)))} ${gaps.length === 1 ? 'has' : 'have'} no live successor.`,
        }
  return [
    { label: 'Ring', value, isBad: value !== 'Closed', evidence, note },
    ...[join].filter(isNotUndefined).map(({ node, index }): RunMeasure => {
      const id = node as DhtId
      const hasJoined = ring.includes(id) || members.some((other) => other !== id && best.get(other) === id)
      const wasMember = run.recording.steps
        .slice(index)
        .some((step) => step.node !== id && step.after?.successor === id)
      const lacksPredecessor = members.length > 1 && states.get(id)?.predecessor === null
      const [present, absent] = [
        lacksPredecessor ? 'No predecessor' : 'Joined',
        wasMember ? 'Unreachable' : 'Not joined',
      ]
      const status = !states.has(id) ? 'Down' : hasJoined ? present : absent
      const text = stranded.includes(id)
        ? `Node ${states.get(id)?.successor} cannot reply, so stabilize() fails.`
        : 'No live node has it as its successor.'
      const note = { title: `Node ${id} ${wasMember ? 'is unreachable' : 'has not joined'}`, text }
      return {
        label: `Node ${id}`,
        value: status,
        isBad: status !== 'Joined',
        evidence: [id],
        ...(status === absent && { note }),
      }
    }),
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

/** With virtual nodes, the load of the machines is what a change is meant to improve. */
function measureMachineLoad({ scenario, end }: FinishedChordRun): RunMeasure[] {
  const machineByNode = mapVirtualNodesToMachines(scenario)
  if (machineByNode.size === 0) return []
  const owned = countOwnedKeys(end)
  if (owned.size === 0) return []
  // A node that joined later is a machine of its own.
  const loads = rollup(
    liveDhtNodes(end),
    (ids) => sum(ids, (id) => owned.get(id)),
    (id) => machineByNode.get(id) ?? `node ${id}`,
  )
  return [{ label: 'Keys per machine', value: distinctItems(extent(loads.values())).join(' to ') }]
}

/** A new number of virtual nodes is about the machines' load, unless a request has failed. */
function concludeChordRun(run: FinishedChordRun): Conclusion {
  const { scenario, changes } = run
  const conclusion = concludeDhtRun(run, rulesOf(run), explainRing)
  // The finger table would take the place of the repaired pointers.
  const isAboutAddedNode = conclusion.kind === 'nodeJoined' && changes.some(({ action }) => action.do === 'join')
  const isAboutRing = conclusion.kind === 'ringRepaired' || (conclusion.kind === 'ringBroken' && changes.length > 0)
  if (isAboutRing || isAboutAddedNode) return { ...conclusion, show: { fingers: false } }
  if (conclusion.kind === 'listsRepaired') return { ...conclusion, show: { fingers: false, lists: true } }
  const { virtualNodes } = scenario.config
  const cause = listCauses(run).find(({ change }) => change.settings?.includes('config.virtualNodes'))
  const { now: load, without: before } = cause?.differences.find(({ now }) => now?.id === 'load') ?? {}
  if (!cause || !load || !before?.value || changes.length > 0 || conclusion.kind !== 'requestAnswered')
    return conclusion
  return {
    kind: conclusion.kind,
    claims: [claimOf(cause)],
    says: say`With ${virtualNodes} virtual nodes per machine, ${changedValueInSentence(load.says)} instead of ${before.value}. The more key ranges a machine has, the more their sizes tend to average out.`,
  }
}

function describeChordOutcome(run: FinishedChordRun): OutcomePart[] {
  const { live, members, best, cycles, ring, states } = analyzeChordRing(run.end)
  const isBroken = members.some((id) => best.get(id) === null)
  const shape = isBroken ? 'is broken' : cycles.length > 1 ? `splits into ${cycles.length} rings` : 'is closed'
  const pointers = [...states].flatMap(([id, state]) => {
    const i = members.indexOf(id)
    const neighbors = { successor: members[(i + 1) % members.length], predecessor: members.at(i - 1) }
    return (['successor', 'predecessor'] as const)
      .filter((pointer) => i >= 0 && members.length > 1 && state[pointer] !== neighbors[pointer])
      .map((pointer) => ({
        id: `nodes ${pointer} ${id}`,
        says: `node ${id} has ${state[pointer] === null ? `no ${pointer}` : `the wrong ${pointer}, node ${state[pointer]}`}`,
        otherwise: `node ${id} has no wrong ${pointer}`,
      }))
  })
  const misplaced = [...mapDhtKeysToHolders(run.end)]
    .filter(([key, ids]) => ids.some((id) => states.has(id)) && !ids.includes(findKeyOwner(key, live) as DhtId))
    .map(([key]) => ({
      id: `keys owner ${key}`,
      says: `the owner of key ${key} does not store it`,
      otherwise: `key ${key} is not misplaced`,
    }))
  const count = (id: string, subject: string, value: string) => ({ id, says: `${subject} ${value}`, value })
  const outdated = [...states.values()].filter((state) => successorListOf(state).some((id) => !states.has(id)))
  const fixers = distinctItems(
    run.recording.steps.flatMap((step) => (verbOfDhtStep(step) === 'fixFingers' ? (step.node as DhtId) : [])),
  )
  return [
    ...describeDhtRequestResults(run),
    { id: 'nodes ring', says: live.length === 0 ? 'there is no ring' : `the ring ${shape}` },
    ...describeDhtJoins(
      run,
      (id) => ring.includes(id) || members.some((other) => other !== id && best.get(other) === id),
    ),
    ...describeDhtKeyDamage(run),
    ...pointers,
    ...misplaced,
    count('nodes count', 'the number of live nodes is', `${members.length}`),
    ...fixers.map((id) =>
      count(`fingers ${id}`, `node ${id} has`, formatCount(run.end.state(id)?.fingers.length ?? 0, 'finger')),
    ),
    ...measureMachineLoad(run).map(({ value }) => ({
      id: 'load',
      says: `each machine has ${value} ${value === '1' ? 'key' : 'keys'}`,
      value,
    })),
    ...describeDhtGuarantees(run, rulesOf(run)),
    count('nodes lists', 'the number of successor lists with a dead node is', `${outdated.length}`),
  ]
}

function chooseChordKeySteps(run: FinishedChordRun): StoryStep[] {
  const stages = chooseJoinKeySteps(run)
  const labels = stages.length === 0 ? KEY_STEP_LABELS : LABELS_BESIDE_JOIN_STAGES
  const others = chooseDhtKeySteps(
    run,
    rulesOf(run),
    'Each key belongs to the first node at or after it on the ring',
    labels,
  )
  return [...stages, ...others.map((keyStep) => explainDeadSuccessor(run, relabelKeptSuccessor(run, keyStep)))]
}

export const chordStory = {
  keySteps: chooseChordKeySteps,
  conclude: concludeChordRun,
  outcome: describeChordOutcome,
  measure: (run) => [
    ...measureMachineLoad(run),
    ...measureFeaturedDhtRequest(run),
    ...measureRing(run),
    ...measureDhtKeys(run),
  ],
  suggest(run) {
    const [ring, joiner] = measureRing(run)
    // The page then offers to repeat the run with successor lists, which is the lesson of a broken ring.
    const needsLists =
      ring?.value === 'Broken' && run.scenario.config.successors === 1 && joiner?.value !== 'Not joined'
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
