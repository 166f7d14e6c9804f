import {
  createPropertySuite,
  holdsUnless,
  type Property,
  type PropertyVerdict,
  VERDICT_HOLDS,
  VERDICT_UNDECIDED,
  vacuousVerdict,
} from '../../engine/explore/property.ts'
import { type Id, ownerOf } from '../dht/identifiers.ts'
import type { ChordConfig } from './config.ts'
import { nodesWithWrongFingers } from './fingerSweep.ts'
import type { ChordMessage, ChordState } from './messages.ts'
import { onFingersLost, onFingersRestored, onIdealLost, onIdealRestored } from './repairMilestones.ts'
import { RingInMotion } from './ringInMotion.ts'
import { isEmpty, successorsOf } from './state.ts'
import { extendedList, isSkipped, principals, type Survey, survey } from './survey.ts'

/** Wraps a check so that it holds vacuously if no node is alive. */
function ofNodes(check: (view: Survey) => PropertyVerdict): (view: Survey) => PropertyVerdict {
  return (view) => (view.live.length === 0 ? NO_LIVE_NODE : check(view))
}

/**
 * Returns the ring members whose best successor skips another ring member. A node that forms a ring by itself is not
 * included.
 */
function disordered({ ring, best }: Survey): Id[] {
  return ring.filter((id, i) => best.get(id) !== id && best.get(id) !== ring[(i + 1) % ring.length])
}

/** Returns the live nodes whose successor is not the next live node. */
function wrongSuccessors({ live, states }: Survey): Id[] {
  return live.filter((id, i) => states.get(id)?.successor !== live[(i + 1) % live.length])
}

/** Returns the live nodes whose predecessor is not the previous live node. A single node may have a nil predecessor. */
function wrongPredecessors({ live, states }: Survey): Id[] {
  return live.filter((id, i) => {
    const predecessor = states.get(id)?.predecessor ?? null
    if (live.length === 1 && predecessor === null) return false
    return predecessor !== live[(i - 1 + live.length) % live.length]
  })
}

/** Returns the live nodes whose successor list is wrong, or shorter than the longest list. */
function wrongLists({ live, states, listLength }: Survey): Id[] {
  if (listLength <= 1) return []
  return live.filter((id, i) => {
    const list = successorsOf(states.get(id) as ChordState)
    return list.length < listLength || list.some((entry, j) => entry !== live[(i + 1 + j) % live.length])
  })
}

/** Returns the members outside the ring whose pointers do not lead to the ring. */
function lostAppendages({ members, best, ring }: Survey): Id[] {
  const reaches = new Map<Id, boolean>(ring.map((id) => [id, true]))
  const lost: Id[] = []
  for (const start of members) {
    const path: Id[] = []
    let at: Id | null = start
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
 * Returns the ring members whose best successor skips another ring member, and the members whose list skips a live node
 * that is in the list of a node directly before them.
 */
function skippingLists(view: Survey): Id[] {
  const { ring, members, states, best } = view
  const skipping = new Set<Id>(ring.filter((id, i) => best.get(id) !== ring[(i + 1) % ring.length]))
  if (view.listLength > 1) {
    for (const before of members) {
      const id = best.get(before) ?? null
      if (id === null) continue
      const list = extendedList(id, view)
      const known = successorsOf(states.get(before) as ChordState)
      if (known.some((entry) => isMember(entry, view) && isSkipped(entry, list))) skipping.add(id)
    }
  }
  return [...skipping].sort((a, b) => a - b)
}

function isMember(id: Id, { states }: Survey): boolean {
  return (states.get(id)?.successor ?? null) !== null
}

/** Returns the members that have no live member in their successor list. */
function cutOff({ members, best }: Survey): Id[] {
  return members.filter((id) => (best.get(id) ?? null) === null)
}

/**
 * Checks Zave's stable base: with lists of length r > 1, at least r + 1 members are skipped by no list. If the ring has
 * never had that many members, the verdict says that her assumption does not apply.
 */
function baseOf(view: Survey): PropertyVerdict {
  const { listLength, joined } = view
  if (listLength <= 1) return VERDICT_HOLDS
  const where = principals(view)
  if (where.length > listLength) return VERDICT_HOLDS
  return joined > listLength ? { holds: false, where } : { holds: false, outside: TOO_FEW }
}

function movingBaseOf({ listLength, joined, hasBase }: RingInMotion): PropertyVerdict {
  if (listLength <= 1 || hasBase) return VERDICT_HOLDS
  return joined > listLength ? { holds: false } : { holds: false, outside: TOO_FEW }
}

/** Whether the corrected protocol guarantees the stable base. Zave's proof requires the initial ring to have one. */
function beginsWithBase({ variant, nodes, virtualNodes, successors }: ChordConfig): boolean {
  const members = 'count' in nodes ? nodes.count * virtualNodes : nodes.length
  return variant === 'corrected' && members > successors
}

/** The text shown if the ring is too small for Zave's assumption. */
const TOO_FEW = 'too few nodes for Zave’s proof'

const NO_KEYS = vacuousVerdict('no keys stored')
const NO_LIVE_NODE = vacuousVerdict('no live nodes')

function keysFound(view: Survey): PropertyVerdict {
  const { live, states, moving, leftBehind } = view
  const hasKeys =
    moving.length > 0 || leftBehind.size > 0 || live.some((id) => !isEmpty((states.get(id) as ChordState).keys))
  return hasKeys ? holdsUnless(misplacedKeys(view)) : NO_KEYS
}

/** Returns the keys that a lookup around the ring would not find. */
function misplacedKeys({ live, states, ring, moving, leftBehind }: Survey): Id[] {
  const misplaced = new Set<Id>(
    [...moving, ...leftBehind].filter((key) => states.get(ownerOf(key, ring) ?? -1)?.keys[key] === undefined),
  )
  for (const id of live) {
    for (const text of Object.keys(states.get(id)?.keys ?? {})) {
      const key = Number(text)
      const owner = ownerOf(key, ring)
      if (owner === undefined || states.get(owner)?.keys[key] === undefined) misplaced.add(key)
    }
  }
  return [...misplaced].sort((a, b) => a - b)
}

function fingersCorrect({ live, states, bits }: Survey): PropertyVerdict {
  if (bits === undefined) return VERDICT_UNDECIDED
  return holdsUnless(nodesWithWrongFingers(live, bits, (id) => (states.get(id) as ChordState).fingers))
}

/** Returns the live nodes with a wrong successor, predecessor or successor list. */
export function notIdeal(view: Survey): Id[] {
  return [...new Set([...wrongSuccessors(view), ...wrongPredecessors(view), ...wrongLists(view)])]
}

/**
 * A property with two equivalent checks: one on a full survey of the ring, and an incremental one for use during a run.
 */
interface ChordProperty extends Property {
  readonly check: (view: Survey) => PropertyVerdict
  readonly checkIncrementally: (motion: RingInMotion) => PropertyVerdict
}

/** Builds an incremental check. Its verdict does not list the offending nodes. */
function inMotion(holds: (motion: RingInMotion) => boolean): (motion: RingInMotion) => PropertyVerdict {
  return (motion) => {
    if (motion.ring.live.size === 0) return NO_LIVE_NODE
    return holds(motion) ? VERDICT_HOLDS : { holds: false }
  }
}

const followFingers = inMotion(({ fingers }) => fingers?.areAllCorrect === true)

/** The safety and liveness properties of a Chord ring. The names follow Zave 2017. */
const properties: readonly ChordProperty[] = [
  {
    name: 'AtLeastOneRing',
    label: 'At least one ring exists',
    meaning:
      'If you follow each node’s first live successor, at least one path returns to the node where it started (Zave 2017).',
    kind: 'always',
    check: ofNodes(({ ring, live }) => (ring.length > 0 ? VERDICT_HOLDS : { holds: false, where: live })),
    checkIncrementally: inMotion(({ ring }) => ring.cycles > 0),
  },
  {
    name: 'AtMostOneRing',
    label: 'At most one ring exists',
    meaning: 'The successor pointers form no more than one cycle (Zave 2017).',
    kind: 'always',
    check: ofNodes(({ cycles }) => holdsUnless(cycles.slice(1).flat())),
    checkIncrementally: inMotion(({ ring }) => ring.cycles <= 1),
  },
  {
    name: 'OrderedRing',
    label: 'The ring is in identifier order',
    meaning:
      'On the ring, the pointer from a node to its first live successor never skips another ring member (Zave 2017).',
    kind: 'always',
    check: ofNodes((view) => holdsUnless(disordered(view))),
    checkIncrementally: inMotion(({ ring }) => ring.isOrdered(true)),
  },
  {
    name: 'ConnectedAppendages',
    label: 'Every joined node can reach the ring',
    meaning: 'From any node that has joined, the successor pointers lead to the ring (Zave 2017).',
    kind: 'always',
    check: ofNodes((view) => holdsUnless(lostAppendages(view))),
    // A path that does not lead to a ring must end at a node without a live successor.
    checkIncrementally: inMotion(({ ring }) => ring.cutOff === 0),
  },
  {
    name: 'ValidSuccessorList',
    label: 'Successor lists skip no live node',
    meaning:
      'No successor pointer skips a ring member. Also, no node’s successor list skips a live node that is in the previous node’s list (Zave 2012).',
    kind: 'always',
    check: ofNodes((view) => holdsUnless(skippingLists(view))),
    checkIncrementally: inMotion(({ ring, skipsKnownNodes }) => ring.isOrdered(false) && !skipsKnownNodes),
  },
  {
    name: 'OneLiveSuccessor',
    label: 'Every node has a live successor',
    meaning: 'Every member’s successor list contains at least one live node (Zave 2017).',
    kind: 'always',
    check: ofNodes((view) => holdsUnless(cutOff(view))),
    checkIncrementally: inMotion(({ ring }) => ring.cutOff === 0),
  },
  {
    name: 'SufficientPrincipals',
    label: 'At least r + 1 nodes are never skipped',
    meaning:
      'Zave (2017) calls a node a “principal” if no successor list skips it. Her proof assumes that the ring starts with at least r + 1 principals, where r > 1 is the length of a successor list.',
    kind: 'eventually',
    alwaysIn: (config) => beginsWithBase(config as ChordConfig),
    check: ofNodes(baseOf),
    checkIncrementally: (motion) => (motion.ring.live.size === 0 ? NO_LIVE_NODE : movingBaseOf(motion)),
  },
  {
    name: 'EveryKeyFound',
    offenderNoun: 'key',
    label: 'Every key can be found',
    meaning: 'A lookup for any stored key ends at a node that has the key.',
    kind: 'eventually',
    check: keysFound,
    checkIncrementally: ({ hasKeys, hasUnreachableKey }) =>
      !hasKeys ? NO_KEYS : hasUnreachableKey ? { holds: false } : VERDICT_HOLDS,
  },
  {
    name: 'SuccessorsCorrect',
    label: 'All successors are correct',
    meaning: 'Every live node’s successor is the next live node clockwise.',
    kind: 'eventually',
    check: ofNodes((view) => holdsUnless(wrongSuccessors(view))),
    checkIncrementally: inMotion(({ wrongSuccessors }) => wrongSuccessors.size === 0),
  },
  {
    name: 'PredecessorsCorrect',
    label: 'All predecessors are correct',
    meaning: 'Every live node’s predecessor is the next live node counterclockwise.',
    kind: 'eventually',
    check: ofNodes((view) => holdsUnless(wrongPredecessors(view))),
    checkIncrementally: inMotion(({ wrongPredecessors }) => wrongPredecessors.size === 0),
  },
  {
    name: 'Ideal',
    label: 'The ring is fully stabilized',
    meaning:
      'Every successor list and every predecessor is correct. This is called the ideal state (Liben-Nowell et al. 2002; Zave 2017).',
    kind: 'eventually',
    restored: onIdealRestored,
    lost: onIdealLost,
    check: ofNodes((view) => holdsUnless(notIdeal(view))),
    checkIncrementally: inMotion(({ hasWrongPointers }) => !hasWrongPointers),
  },
  {
    name: 'FingersCorrect',
    label: 'All fingers are correct',
    meaning:
      'For every live node n, finger i points to the first live node at or after identifier n + 2^i (Stoica et al. 2003).',
    kind: 'eventually',
    restored: onFingersRestored,
    lost: onFingersLost,
    check: ofNodes(fingersCorrect),
    checkIncrementally: (motion) => (motion.fingers === undefined ? VERDICT_UNDECIDED : followFingers(motion)),
  },
]

export const chordProperties = createPropertySuite<ChordState, Survey>(survey, properties, (world) => {
  const motion = new RingInMotion(world)
  return {
    sent: (message) => motion.sent(message as ChordMessage),
    ended: (message) => motion.ended(message as ChordMessage),
    verdicts() {
      motion.update()
      return properties.map(({ checkIncrementally }) => checkIncrementally(motion))
    },
  }
})
