import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { descendingBy, withoutItem, withoutItems } from '../../engine/text/collections.ts'
import { nodesWithWrongPointers } from '../../protocols/chord/checks/properties.ts'
import { analyzeChordRing, type ChordRingAnalysis } from '../../protocols/chord/checks/ringSurvey.ts'
import type { ChordActionInput, ChordConfig, ChordScenario } from '../../protocols/chord/config.ts'
import type { ChordOperation, ChordState } from '../../protocols/chord/messages.ts'
import { clearChordRequests } from '../../protocols/chord/node/requests.ts'
import { chordProtocol } from '../../protocols/chord/protocol.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { dhtNodesWithStatus } from '../../protocols/dht/liveNodes.ts'
import type { DhtLookupResult } from '../../protocols/dht/lookupResults.ts'
import { createDhtWhatIfSimulator, type DhtWhatIfSimulator } from '../../protocols/dht/trialRun.ts'
import {
  dhtNodeInSentence as node,
  PARTITIONED_NETWORK_PROBLEM,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { withLazyRemedy } from '../dht/withLazyRemedy.ts'
import { keyInSentence, say } from '../sentence.ts'
import type { ChordRingRepairSuggestion } from './repairLargeRing.ts'
import { findRepairForLargeRing } from './repairLargeRing.ts'

/**
 * The largest ring on which a repair is tested by simulating maintenance on all nodes. On a larger ring, these
 * simulations would block the page.
 */
const MAX_NODES_FOR_FULL_TRIAL = 64

/**
 * Appends to `actions` the least maintenance that makes all successors and predecessors correct. Returns undefined if
 * maintenance does not help.
 */
type Repair = (label: string, actions: readonly ChordActionInput[]) => ChordRingRepairSuggestion | undefined

/** The numbers of maintenance rounds to try, in this order. If the largest number fails, no repair is suggested. */
const ROUNDS = [1, 2, 4, 8, 16] as const
/** Stabilizing a single node is tried only if at most this many nodes have wrong pointers. */
const MAX_SINGLE_NODE_TRIALS = 8
/** Stabilizing two nodes is tried only if at most this many nodes have wrong pointers. */
const MAX_NODES_FOR_PAIR_TRIALS = 4

/**
 * Returns the problems left at the end of a run: a network partition, incomplete joins, wrong pointers and unanswered
 * operations. Each suggested repair is first tested on a copy of the ring.
 *
 * @param isWatched whether a person watches the repair, which should then take few steps.
 */
export function findChordProblemsAtEndOfRun(
  world: World<ChordState>,
  scenario: ChordScenario,
  isWatched = false,
): readonly BlockedWorkExplanation[] {
  const config = scenario.config
  const view = analyzeChordRing(world)
  const waiting = unanswered(world)
  const wrong = nodesWithWrongPointers(view)
  const allDown = view.live.length === 0 && dhtNodesWithStatus(world, 'crashed').length > 0
  if (wrong.length === 0 && waiting.length === 0 && !allDown) return []
  const isPartitioned = world.networkPartition !== undefined
  const findRemedy = () => {
    const manual = { ...scenario, config: { ...config, maintenance: 'manual' } }
    const trial = createDhtWhatIfSimulator(chordProtocol, world, manual, clearChordRequests)
    const repaired = createRepair(world, config, trial, isWatched)
    if (view.live.length === 0) return recovery(world, repaired)
    const repair = wrong.length === 0 ? NOTHING : findSmallestRemedy(world, view, trial, repaired)
    return repair && isPartitioned ? { ...repair, actions: [{ do: 'heal' }, ...repair.actions] } : repair
  }
  const isRingWrong = allDown || wrong.length > 0
  const says = allDown ? say`All nodes are down` : isRingWrong ? describeWrongPointers(world, view, wrong, config) : []
  const ring = withLazyRemedy(says, findRemedy)
  const requests = waiting
    .slice(0, MAX_SINGLE_NODE_TRIALS)
    .map((operation) =>
      withLazyRemedy(whyUnanswered(operation, world), () =>
        retryRemedy(operation, view, ring.remedy?.actions as ChordActionInput[] | undefined),
      ),
    )
  return [...(isPartitioned ? [PARTITIONED_NETWORK_PROBLEM] : []), ...(isRingWrong ? [ring] : []), ...requests]
}

const NOTHING: ChordRingRepairSuggestion = { label: '', actions: [] }

/** Returns the operations that got no result, unless a later identical operation succeeded. */
function unanswered({ operations }: World<ChordState>): UserOperation[] {
  const answered = new Map<string, number>()
  for (const operation of operations) {
    const owner = (operation.result as DhtLookupResult | undefined)?.owner ?? null
    if (owner !== null) answered.set(nameOf(operation), operation.id)
  }
  return operations.filter(
    (operation) => operation.returned_us === undefined && (answered.get(nameOf(operation)) ?? -1) < operation.id,
  )
}

const nameOf = ({ description }: UserOperation) => {
  const { do: verb, key: sought } = description as ChordOperation
  return `${verb} ${sought}`
}

function whyUnanswered(operation: UserOperation, world: World<ChordState>): Sentence {
  const { do: verb, key: sought } = operation.description as ChordOperation
  const what = say`The ${verb === 'get' ? 'read' : verb === 'put' ? 'write' : verb} of ${keyInSentence(sought)} got no reply`
  const asked = operation.node
  return isNodeUp(world, asked)
    ? say`${what}: a message was lost, and ${node(asked)} does not retry`
    : say`${what}, because ${node(asked)}, where it started, is down`
}

/** Suggests repairing the ring and retrying an operation, from the same node if that node is alive. */
function retryRemedy(
  { description }: UserOperation,
  { members }: ChordRingAnalysis,
  before: readonly ChordActionInput[] | undefined,
): ChordRingRepairSuggestion | undefined {
  const { do: verb, key: sought, from, ...rest } = description as ChordOperation & { value?: string }
  const origin = members.includes(from) ? from : members[0]
  if (before === undefined || origin === undefined) return undefined
  const action = { do: verb, from: origin, key: sought, ...rest } as ChordActionInput
  return { label: `Retry from node ${origin}`, actions: [...before, action] }
}

/** Describes the first problem of the ring, naming the nodes involved. */
function describeWrongPointers(
  world: World<ChordState>,
  view: ChordRingAnalysis,
  wrong: readonly DhtId[],
  { successors }: ChordConfig,
): Sentence {
  const { live, states, best, cycles } = view
  const outside = live.find((id) => states.get(id)?.successor === null)
  if (outside !== undefined) return explainFailedJoin(outside, world, view)
  const lost = live.find((id) => best.get(id) === null)
  if (lost !== undefined) {
    const dead = states.get(lost)?.successor as DhtId
    return successors === 1
      ? say`${subject(lost)}’s only successor, ${node(dead)}, is down. The ring needs successor lists to survive this`
      : say`Every node in ${node(lost)}’s successor list is down`
  }
  if (cycles.length > 1) return say`The nodes have split into ${String(cycles.length)} separate rings`
  if (wrong.length > MAX_SINGLE_NODE_TRIALS) return say`${String(wrong.length)} nodes still have incorrect pointers`
  for (const [i, id] of live.entries()) {
    const next = live[(i + 1) % live.length] as DhtId
    const { successor } = states.get(id) as ChordState
    if (successor === next) continue
    return isNodeUp(world, successor as DhtId)
      ? say`${subject(id)} does not yet point to its correct successor, ${node(next)}`
      : say`${subject(id)} still points to ${node(successor as DhtId)}, which is down`
  }
  for (const [i, id] of live.entries()) {
    const before = live.at(i - 1) as DhtId
    if (live.length > 1 && states.get(id)?.predecessor !== before)
      return say`${subject(id)} does not yet point to its correct predecessor, ${node(before)}`
  }
  return say`${subject(wrong[0] as DhtId)}’s successor list is still out of date`
}

/**
 * Explains why node `outside` has not joined. A joining node learns its successor from its future predecessor. So the
 * join can fail if that predecessor still points to a dead node.
 */
function explainFailedJoin(outside: DhtId, world: World<ChordState>, { members, states }: ChordRingAnalysis): Sentence {
  const before = members.findLast((id) => id < outside) ?? members.at(-1)
  const successor = before === undefined ? null : (states.get(before)?.successor ?? null)
  return successor === null || isNodeUp(world, successor)
    ? say`${subject(outside)} has not joined, because its join request got no reply`
    : say`${subject(outside)} has not joined, because ${node(before as DhtId)} still points to ${node(successor)}, which is down`
}

/**
 * Returns a function that appends enough maintenance to a list of actions to repair the ring. On a large ring, it first
 * tries maintenance only near the nodes with wrong pointers.
 */
function createRepair(
  world: World<ChordState>,
  config: ChordConfig,
  trial: DhtWhatIfSimulator<ChordState>,
  isWatched: boolean,
): Repair {
  const after = analyzeAfter(world, trial)
  if (isLarge(world)) return (label, actions) => findRepairForLargeRing(label, actions, config, after)
  return (label, actions) => {
    // Maintenance on every node would bury the few steps that matter under a hundred others.
    const few = isWatched && actions.length > 0 ? findFewStabilizations(actions, after) : undefined
    if (few !== undefined) return { label, actions: [...actions, ...few] }
    return ROUNDS.map(
      (rounds): ChordRingRepairSuggestion => ({ label, actions: [...actions, { do: 'maintain', rounds }] }),
    ).find((remedy) => isIdeal(after(remedy.actions)))
  }
}

const analyzeAfter =
  (world: World<ChordState>, trial: DhtWhatIfSimulator<ChordState>) => (actions: readonly ChordActionInput[]) => {
    const tried = actions.length === 0 ? world : trial(actions)
    return tried && analyzeChordRing(tried)
  }

/** Returns at most two calls of stabilize() that make all pointers correct after `actions`, if there are such calls. */
function findFewStabilizations(
  actions: readonly ChordActionInput[],
  after: ReturnType<typeof analyzeAfter>,
): ChordActionInput[] | undefined {
  const view = after(actions)
  if (view === undefined) return undefined
  const wrong = nodesWithWrongPointers(view)
  if (wrong.length === 0) return []
  const singles = wrong.length <= MAX_SINGLE_NODE_TRIALS ? wrong.map((id) => [id]) : []
  const pairs =
    wrong.length <= MAX_NODES_FOR_PAIR_TRIALS ? wrong.flatMap((a) => withoutItem(wrong, a).map((b) => [a, b])) : []
  return [...singles, ...pairs]
    .map((ids) => ids.map((id): ChordActionInput => ({ do: 'stabilize', node: id })))
    .find((calls) => isIdeal(after([...actions, ...calls])))
}

const isLarge = (world: World<ChordState>) => world.addresses.length > MAX_NODES_FOR_FULL_TRIAL
const isIdeal = (view: ChordRingAnalysis | undefined) => view !== undefined && nodesWithWrongPointers(view).length === 0

/** Returns the simplest actions that make all successors and predecessors correct, or undefined if none are found. */
function findSmallestRemedy(
  world: World<ChordState>,
  view: ChordRingAnalysis,
  trial: DhtWhatIfSimulator<ChordState>,
  repaired: Repair,
): ChordRingRepairSuggestion | undefined {
  const { live, states, members } = view

  const outside = live.filter((id) => states.get(id)?.successor === null)
  const [first] = outside
  if (first !== undefined) {
    const [via = first] = members
    const joins = outside.map(
      (id): ChordActionInput => (id === via ? { do: 'create', node: id } : { do: 'join', node: id, via }),
    )
    const joiners = outside.length === 1 ? `node ${first}` : `${outside.length} nodes`
    const found =
      repaired(`Rejoin ${joiners}`, joins) ??
      repaired(`Stabilize all, then rejoin ${joiners}`, [{ do: 'maintain', rounds: 2 }, ...joins]) ??
      recovery(world, repaired, joins)
    if (found !== undefined) return found
  }
  if (isLarge(world)) return repaired('Stabilize all nodes', []) ?? recovery(world, repaired)
  const actions = findFewStabilizations([], analyzeAfter(world, trial))
  if (actions) return { label: `Stabilize node ${actions.map((action) => action.node).join(', then node ')}`, actions }
  return (
    repaired('Stabilize all nodes', []) ??
    recovery(world, repaired) ??
    repaired('Restart and rejoin', rejoinActions(view))
  )
}

/** Suggests recovering the crashed nodes, running `joins`, and repairing the ring. */
function recovery(
  world: World<ChordState>,
  repaired: Repair,
  joins: readonly ChordActionInput[] = [],
): ChordRingRepairSuggestion | undefined {
  const crashed = dhtNodesWithStatus(world, 'crashed')
  if (crashed.length === 0) return undefined
  const label = crashed.length === 1 ? `Recover node ${crashed[0]}` : `Recover ${crashed.length} nodes`
  const recovers = crashed.map((id): ChordActionInput => ({ do: 'recover', node: id }))
  return repaired(label, [...recovers, ...joins])
}

/**
 * The last resort: all nodes outside the largest ring rejoin it with their keys. If there is no ring, one node creates
 * a new ring.
 */
function rejoinActions({ live, cycles }: ChordRingAnalysis): ChordActionInput[] {
  const [largest = []] = cycles.toSorted(descendingBy('length'))
  const others = withoutItems(live, largest)
  const via = largest[0] ?? (others.shift() as DhtId)
  const starts: readonly ChordActionInput[] =
    largest.length > 0
      ? []
      : [
          { do: 'crash', node: via },
          { do: 'create', node: via },
        ]
  return [
    ...others.map((id): ChordActionInput => ({ do: 'crash', node: id })),
    ...starts,
    ...others.flatMap((id): ChordActionInput[] => [
      { do: 'join', node: id, via },
      { do: 'stabilize', node: 'all' },
    ]),
  ]
}
