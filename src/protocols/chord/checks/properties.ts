import {
  createPropertySuite,
  createVerdictFromViolations,
  nothingToCheckVerdict,
  type Property,
  type PropertyVerdict,
  VERDICT_HOLDS,
  VERDICT_UNDECIDED,
} from '../../../engine/checker/property.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../dht/identifiers.ts'
import type { ChordConfig } from '../config.ts'
import type { ChordMessage, ChordState } from '../messages.ts'
import { successorListOf } from '../state.ts'
import { nodesWithWrongFingers } from './fingerSweep.ts'
import { RingPropertyTracker } from './ringPropertyTracker.ts'
import {
  analyzeChordRing,
  type ChordRingAnalysis,
  findPrincipalNodes,
  knowsNodeThatSuccessorSkips,
} from './ringSurvey.ts'

/**
 * Returns the ring members whose first live successor skips another ring member. A node that points to itself is not
 * included.
 */
function disordered({ ring, best }: ChordRingAnalysis): DhtId[] {
  return ring.filter((id, i) => best.get(id) !== id && best.get(id) !== ring[(i + 1) % ring.length])
}

/** Returns the live nodes whose successor is not the next live node. */
function wrongSuccessors({ live, states }: ChordRingAnalysis): DhtId[] {
  return live.filter((id, i) => states.get(id)?.successor !== live[(i + 1) % live.length])
}

/** Returns the live nodes whose predecessor is not the previous live node. A single node may have a nil predecessor. */
function wrongPredecessors({ live, states }: ChordRingAnalysis): DhtId[] {
  return live.filter((id, i) => {
    const predecessor = states.get(id)?.predecessor ?? null
    if (live.length === 1 && predecessor === null) return false
    return predecessor !== live.at(i - 1)
  })
}

/** Returns the live nodes whose successor list is wrong, or shorter than the longest list. */
function wrongLists({ live, states, listLength }: ChordRingAnalysis): DhtId[] {
  if (listLength <= 1) return []
  return live.filter((id, i) => {
    const list = successorListOf(states.get(id) as ChordState)
    return list.length < listLength || list.some((entry, j) => entry !== live[(i + 1 + j) % live.length])
  })
}

/**
 * Returns the nodes that have joined, but from which the successor pointers never lead to a ring. Zave calls a joined
 * node outside the ring an appendage.
 */
function lostAppendages({ members, best, ring }: ChordRingAnalysis): DhtId[] {
  const reaches = new Map<DhtId, boolean>(ring.map((id) => [id, true]))
  const lost: DhtId[] = []
  for (const start of members) {
    const path: DhtId[] = []
    let at: DhtId | null = start
    while (at !== null && !reaches.has(at)) {
      reaches.set(at, false)
      path.push(at)
      at = best.get(at) ?? null
    }
    const reached = at !== null && reaches.get(at) === true
    for (const id of path) reaches.set(id, reached)
    if (!reached) lost.push(start)
  }
  return lost
}

/**
 * Returns the nodes that violate `ValidSuccessorList`. There are two cases:
 *
 * The first live successor of a ring member skips another ring member.
 *
 * Node A points to node B, and B's successor list skips a live node that is in A's list. Then B is returned.
 */
function skippingLists({ ring, members, states, best, listLength }: ChordRingAnalysis): DhtId[] {
  const skipping = new Set<DhtId>(ring.filter((id, i) => best.get(id) !== ring[(i + 1) % ring.length]))
  if (listLength > 1) {
    for (const before of members) {
      const id = best.get(before) ?? null
      if (id !== null && knowsNodeThatSuccessorSkips(before, id, states)) skipping.add(id)
    }
  }
  return sortIdsAscending(skipping)
}

/** Returns the members that have no live member in their successor list. */
function withoutLiveSuccessor({ members, best }: ChordRingAnalysis): DhtId[] {
  return members.filter((id) => (best.get(id) ?? null) === null)
}

/**
 * Checks Zave's "stable base" assumption: at least r + 1 members are principals. A principal is a member that no
 * successor list skips, and r > 1 is the length of a successor list.
 *
 * If fewer than r + 1 nodes have ever joined, the verdict says that the ring is too small for her proof.
 */
function checkPrincipals(survey: ChordRingAnalysis): PropertyVerdict {
  const { listLength, joined } = survey
  if (listLength <= 1) return VERDICT_HOLDS
  const where = findPrincipalNodes(survey)
  if (where.length > listLength) return VERDICT_HOLDS
  return joined > listLength ? { holds: false, where } : TOO_FEW_NODES
}

function checkPrincipalsIncrementally({ listLength, joined, hasBase }: RingPropertyTracker): PropertyVerdict {
  if (listLength <= 1 || hasBase) return VERDICT_HOLDS
  return joined > listLength ? { holds: false } : TOO_FEW_NODES
}

/**
 * Whether the scenario meets the conditions of Zave's proof: it uses the corrected protocol, and it starts with more
 * nodes than a successor list has entries.
 */
function beginsWithBase({ variant, nodes, virtualNodes, successors }: ChordConfig): boolean {
  const members = 'count' in nodes ? nodes.count * virtualNodes : nodes.length
  return variant === 'corrected' && members > successors
}

const TOO_FEW_NODES: PropertyVerdict = { holds: false, outside: 'too few nodes for Zave’s proof' }

const NO_KEYS = nothingToCheckVerdict('no keys stored')
const NO_LIVE_NODE = nothingToCheckVerdict('no live nodes')

/** Reports the keys that a lookup around the ring would not find. */
function keysFound({ states, ring, moving, leftBehind }: ChordRingAnalysis): PropertyVerdict {
  const stored = [...states.values()].flatMap(({ keys }) => Object.keys(keys).map(Number))
  const keys = new Set([...moving, ...leftBehind, ...stored])
  const isMisplaced = (key: DhtId) => states.get(findKeyOwner(key, ring) ?? -1)?.keys[key] === undefined
  return keys.size === 0 ? NO_KEYS : createVerdictFromViolations(sortIdsAscending([...keys].filter(isMisplaced)))
}

function fingersCorrect({ live, states, bits }: ChordRingAnalysis): PropertyVerdict {
  if (bits === undefined) return VERDICT_UNDECIDED
  return createVerdictFromViolations(nodesWithWrongFingers(live, bits, (id) => (states.get(id) as ChordState).fingers))
}

/** Returns the live nodes with a wrong successor, predecessor or successor list. */
export function nodesWithWrongPointers(survey: ChordRingAnalysis): DhtId[] {
  return distinctItems([...wrongSuccessors(survey), ...wrongPredecessors(survey), ...wrongLists(survey)])
}

/**
 * A property with two equivalent checks. One reads an analysis of the whole ring. The other is incremental, so it is
 * fast enough to run after every step.
 */
interface ChordProperty extends Property {
  readonly check: (survey: ChordRingAnalysis) => PropertyVerdict
  readonly checkIncrementally: (tracker: RingPropertyTracker) => PropertyVerdict
}

/**
 * Builds both checks of a property that holds trivially if no node is alive.
 *
 * @param check Returns a verdict, or the nodes that violate the property.
 * @param checkIncrementally Returns a verdict, or whether the property holds.
 */
function checksOfLiveNodes(
  check: (survey: ChordRingAnalysis) => PropertyVerdict | DhtId[],
  checkIncrementally: (tracker: RingPropertyTracker) => PropertyVerdict | boolean,
): Pick<ChordProperty, 'check' | 'checkIncrementally'> {
  return {
    check(survey) {
      const found = survey.live.length === 0 ? NO_LIVE_NODE : check(survey)
      return Array.isArray(found) ? createVerdictFromViolations(found) : found
    },
    checkIncrementally(tracker) {
      const found = tracker.ring.live.size === 0 ? NO_LIVE_NODE : checkIncrementally(tracker)
      return found === true ? VERDICT_HOLDS : found || { holds: false }
    },
  }
}

/** The safety and liveness properties of a Chord ring. The names follow Zave 2017. */
const properties: readonly ChordProperty[] = [
  {
    name: 'AtLeastOneRing',
    label: 'At least one ring exists',
    violationLabel: 'The ring is broken',
    meaning:
      'If you follow each node’s first live successor, at least one path returns to the node where it started (Zave 2017).',
    kind: 'always',
    ...checksOfLiveNodes(
      ({ ring, live }) => (ring.length > 0 ? [] : [...live]),
      ({ ring }) => ring.cycles > 0,
    ),
  },
  {
    name: 'AtMostOneRing',
    label: 'At most one ring exists',
    violationLabel: 'The ring has split into several rings',
    meaning: 'The successor pointers form no more than one cycle (Zave 2017).',
    kind: 'always',
    ...checksOfLiveNodes(
      ({ cycles }) => cycles.slice(1).flat(),
      ({ ring }) => ring.cycles <= 1,
    ),
  },
  {
    name: 'OrderedRing',
    label: 'The ring is in identifier order',
    violationLabel: 'The ring is out of order',
    meaning:
      'On the ring, the pointer from a node to its first live successor never skips another ring member (Zave 2017).',
    kind: 'always',
    ...checksOfLiveNodes(disordered, ({ ring }) => ring.isOrdered(true)),
  },
  {
    name: 'ConnectedAppendages',
    label: 'Every joined node can reach the ring',
    violationLabel: 'A node cannot reach the ring',
    meaning: 'From any node that has joined, the successor pointers lead to the ring (Zave 2017).',
    kind: 'always',
    // A path of successors that never reaches a ring must end at a node without a live successor. So it is enough to
    // count those nodes (`cutOff`).
    ...checksOfLiveNodes(lostAppendages, ({ ring }) => ring.cutOff === 0),
  },
  {
    name: 'ValidSuccessorList',
    label: 'Successor lists skip no live node',
    violationLabel: 'A successor list skips a live node',
    meaning:
      'No successor pointer skips a ring member. Also, no node’s successor list skips a live node that is in the previous node’s list (Zave 2012).',
    kind: 'always',
    ...checksOfLiveNodes(skippingLists, ({ ring, skipsKnownNodes }) => ring.isOrdered(false) && !skipsKnownNodes),
  },
  {
    name: 'OneLiveSuccessor',
    label: 'Every node has a live successor',
    violationLabel: 'A node has no live successor',
    meaning: 'Every member’s successor list contains at least one live node (Zave 2017).',
    kind: 'always',
    ...checksOfLiveNodes(withoutLiveSuccessor, ({ ring }) => ring.cutOff === 0),
  },
  {
    name: 'SufficientPrincipals',
    label: 'At least r + 1 nodes are never skipped',
    violationLabel: 'Successor lists skip too many nodes',
    meaning:
      'Zave (2017) calls a node a “principal” if no successor list skips it. Her proof assumes that the ring starts with at least r + 1 principals, where r > 1 is the length of a successor list.',
    kind: 'eventually',
    alwaysIn: (config) => beginsWithBase(config as ChordConfig),
    ...checksOfLiveNodes(checkPrincipals, checkPrincipalsIncrementally),
  },
  {
    name: 'EveryKeyFound',
    offenderNoun: 'key',
    label: 'Every key can be found',
    meaning: 'A lookup for any stored key ends at a node that has the key.',
    kind: 'eventually',
    check: keysFound,
    checkIncrementally: ({ keys }) =>
      keys.isEmpty ? NO_KEYS : keys.hasUnreachableKey ? { holds: false } : VERDICT_HOLDS,
  },
  {
    name: 'SuccessorsCorrect',
    label: 'All successors are correct',
    meaning: 'Every live node’s successor is the next live node clockwise.',
    kind: 'eventually',
    ...checksOfLiveNodes(wrongSuccessors, (tracker) => tracker.wrongSuccessors.size === 0),
  },
  {
    name: 'PredecessorsCorrect',
    label: 'All predecessors are correct',
    meaning: 'Every live node’s predecessor is the next live node counterclockwise.',
    kind: 'eventually',
    ...checksOfLiveNodes(wrongPredecessors, (tracker) => tracker.wrongPredecessors.size === 0),
  },
  {
    name: 'Ideal',
    label: 'The ring is fully stabilized',
    meaning:
      'Every successor list and every predecessor is correct. This is called the ideal state (Liben-Nowell et al. 2002; Zave 2017).',
    kind: 'eventually',
    ...checksOfLiveNodes(nodesWithWrongPointers, (tracker) => !tracker.hasWrongPointers),
  },
  {
    name: 'FingersCorrect',
    label: 'All fingers are correct',
    meaning:
      'For every live node n, finger i points to the first live node at or after identifier n + 2^i (Stoica et al. 2003).',
    kind: 'eventually',
    ...checksOfLiveNodes(fingersCorrect, ({ fingers }) => fingers?.areAllCorrect ?? VERDICT_UNDECIDED),
  },
]

export const chordProperties = createPropertySuite<ChordState, ChordRingAnalysis>(
  analyzeChordRing,
  properties,
  (world) => {
    const tracker = new RingPropertyTracker(world)
    return {
      sent: (message: ChordMessage) => tracker.sent(message),
      ended: (message: ChordMessage) => tracker.ended(message),
      verdicts() {
        tracker.update()
        return properties.map(({ checkIncrementally }) => checkIncrementally(tracker))
      },
    }
  },
)
