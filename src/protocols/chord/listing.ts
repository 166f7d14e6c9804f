import type { ListingLine, ListingProcedure } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ChordSettings } from './settings.ts'

/**
 * The pseudocode of the lecture. `stabilize` and `notify` are from CS162 slide 14. `join` and `lookup` restate slides
 * 13 and 16 in the same style.
 */
const LECTURE: readonly ListingProcedure[] = [
  {
    name: 'join',
    signature: 'n.join(n′)',
    lines: [
      { id: 'join.clear', indent: 1, text: 'pred = nil' },
      { id: 'join.ask', indent: 1, text: 'succ = n′.find_successor(n)' },
    ],
  },
  {
    name: 'find',
    signature: 'n.find_successor(id)',
    lines: [
      { id: 'find.if', indent: 1, text: 'if id ∈ (n, succ]' },
      { id: 'find.return', indent: 2, text: 'return succ' },
      { id: 'find.forward', indent: 1, text: 'return succ.find_successor(id)' },
    ],
  },
  {
    name: 'stabilize',
    signature: 'n.stabilize()',
    lines: [
      { id: 'stabilize.ask', indent: 1, text: 'x = succ.pred' },
      { id: 'stabilize.if', indent: 1, text: 'if x ∈ (n, succ)' },
      { id: 'stabilize.adopt', indent: 2, text: 'succ = x' },
      { id: 'stabilize.notify', indent: 1, text: 'succ.notify(n)' },
    ],
  },
  {
    name: 'pred',
    signature: 'n.pred()',
    lines: [{ id: 'pred.return', indent: 1, text: 'return pred' }],
  },
  {
    name: 'notify',
    signature: 'n.notify(n′)',
    lines: [
      { id: 'notify.if', indent: 1, text: 'if pred = nil or n′ ∈ (pred, n)' },
      { id: 'notify.adopt', indent: 2, text: 'pred = n′' },
      { id: 'notify.transfer', indent: 2, text: 'transfer to n′ the keys it owns' },
    ],
  },
  {
    name: 'lookup',
    signature: 'n.lookup(key)',
    lines: [
      { id: 'lookup.own', indent: 1, text: 'if key ∈ (pred, n]' },
      { id: 'lookup.answer', indent: 2, text: 'return n' },
      { id: 'lookup.if', indent: 1, text: 'if key ∈ (n, succ]' },
      { id: 'lookup.last', indent: 2, text: 'return succ.answer(key)' },
      { id: 'lookup.forward', indent: 1, text: 'return succ.lookup(key)' },
    ],
  },
  {
    name: 'answer',
    signature: 'n.answer(key)',
    lines: [{ id: 'answer.return', indent: 1, text: 'return n' }],
  },
  {
    name: 'take',
    signature: 'n.receive_keys(keys)',
    lines: [{ id: 'take.store', indent: 1, text: 'store the keys' }],
  },
  {
    name: 'left',
    signature: 'n.on_leave(n′)',
    lines: [
      { id: 'left.predecessor', indent: 1, text: 'if pred = n′: pred = n′.pred' },
      { id: 'left.keys', indent: 1, text: 'store the keys of n′' },
      { id: 'left.successor', indent: 1, text: 'if succ = n′: succ = n′.succ' },
    ],
  },
  {
    name: 'leave',
    signature: 'n.leave()',
    lines: [
      { id: 'leave.successor', indent: 1, text: 'send pred and all keys to succ' },
      { id: 'leave.predecessor', indent: 1, text: 'send succ to pred' },
    ],
  },
  {
    name: 'create',
    signature: 'n.create()',
    lines: [
      { id: 'create.pred', indent: 1, text: 'pred = nil' },
      { id: 'create.succ', indent: 1, text: 'succ = n' },
    ],
  },
]

/**
 * Stoica et al. 2003, figure 5: finds the closest node that precedes a key, using the fingers and the successor list.
 */
const FINGER_LOOKUP: readonly ListingProcedure[] = [
  {
    name: 'lookup',
    signature: 'n.lookup(key)',
    lines: [
      { id: 'lookup.own', indent: 1, text: 'if key ∈ (pred, n]' },
      { id: 'lookup.answer', indent: 2, text: 'return n' },
      { id: 'lookup.if', indent: 1, text: 'if key ∈ (n, succ]' },
      { id: 'lookup.last', indent: 2, text: 'return succ.answer(key)' },
      { id: 'lookup.closest', indent: 1, text: 'n′ = closest_preceding_node(key)' },
      { id: 'lookup.forward', indent: 1, text: 'return n′.lookup(key)' },
    ],
  },
  {
    name: 'closest_preceding_node',
    signature: 'n.closest_preceding_node(id)',
    lines: [
      { id: 'closest.for', indent: 1, text: 'for i = m − 1 downto 0' },
      { id: 'closest.if', indent: 2, text: 'if finger[i] ∈ (n, id)' },
      { id: 'closest.return', indent: 3, text: 'return finger[i]' },
      { id: 'closest.self', indent: 1, text: 'return n' },
    ],
  },
]

/** An extra line for scenarios in which some lookups follow successors and others use fingers. */
const BY_SUCCESSORS: ListingLine = {
  id: 'lookup.successor',
  indent: 1,
  text: 'if not using fingers: n′ = succ',
}

/** Stoica et al. 2003, figure 6. */
const FIX_FINGERS: ListingProcedure = {
  name: 'fix_fingers',
  signature: 'n.fix_fingers()',
  lines: [
    { id: 'fix.next', indent: 1, text: 'i = next finger to refresh' },
    { id: 'fix.ask', indent: 1, text: 'x = n.find_successor(n + 2^i)' },
    { id: 'fix.set', indent: 1, text: 'finger[i] = x' },
  ],
}

const CHECK_PREDECESSOR: ListingProcedure = {
  name: 'check_predecessor',
  signature: 'n.check_predecessor()',
  lines: [
    { id: 'check.if', indent: 1, text: 'if pred does not reply' },
    { id: 'check.nil', indent: 2, text: 'pred = nil' },
  ],
}

const UPDATE: ListingProcedure = {
  name: 'update',
  signature: 'n.update()',
  lines: [
    { id: 'update.while', indent: 1, text: 'while succ does not reply' },
    { id: 'update.drop', indent: 2, text: 'remove succ from succ_list' },
  ],
}

const RECONCILE: readonly ListingProcedure[] = [
  {
    name: 'reconcile',
    signature: 'n.reconcile()',
    lines: [
      { id: 'reconcile.ask', indent: 1, text: 's = succ.get_succ_list()' },
      { id: 'reconcile.copy', indent: 1, text: 'succ_list = [succ] + s[0 .. r−2]' },
    ],
  },
  {
    name: 'list',
    signature: 'n.get_succ_list()',
    lines: [{ id: 'list.return', indent: 1, text: 'return succ_list' }],
  },
]

/**
 * As in the authors' simulator, a new node copies the list of its successor, which must be alive, and stabilizes
 * immediately.
 */
const JOIN_WITH_LIST: ListingProcedure = {
  name: 'join',
  signature: 'n.join(n′)',
  lines: [
    { id: 'join.clear', indent: 1, text: 'pred = nil' },
    { id: 'join.ask', indent: 1, text: 'succ = n′.find_successor(n)' },
    { id: 'join.list', indent: 1, text: 'succ_list = [succ] + succ.succ_list' },
    { id: 'join.stabilize', indent: 1, text: 'n.stabilize()' },
  ],
}

/** How a node handles a timeout (Stoica et al. 2003, section IV-E.3). */
const TIMEOUT: ListingProcedure = {
  name: 'timeout',
  signature: 'n.timeout(n′)',
  lines: [
    { id: 'timeout.retry', indent: 1, text: 'retry with the next closest node' },
    { id: 'timeout.fail', indent: 1, text: 'if no node is left: report failure' },
  ],
}

const REPLICATE: ListingProcedure = {
  name: 'replicate',
  signature: 'n.replicate()',
  lines: [
    { id: 'replicate.send', indent: 1, text: 'send own keys to the successors' },
    { id: 'replicate.keep', indent: 1, text: 'each successor stores replicas' },
    { id: 'replicate.release', indent: 1, text: 'the node after them deletes replicas' },
  ],
}

/** Zave 2017: the operations of the version that she proves correct. */
const CORRECTED: readonly ListingProcedure[] = [
  {
    name: 'join',
    signature: 'n.join(n′)',
    lines: [
      { id: 'join.clear', indent: 1, text: 'p = n′.find_predecessor(n)' },
      { id: 'join.ask', indent: 1, text: 'succ_list = p.succ_list; pred = p' },
    ],
  },
  {
    name: 'stabilize',
    signature: 'n.stabilizeFromSuccessor()',
    lines: [
      { id: 'sfs.query', indent: 1, text: 's, x = succ.succ_list, succ.pred' },
      { id: 'sfs.copy', indent: 1, text: 'succ_list = [succ] + s[0 .. r−2]' },
      { id: 'sfs.if', indent: 1, text: 'if x ∈ (n, succ)' },
      { id: 'sfs.next', indent: 2, text: 'n.stabilizeFromPredecessor(x)' },
      { id: 'stabilize.notify', indent: 1, text: 'succ.rectify(n)' },
      { id: 'sfs.else', indent: 1, text: 'if succ does not reply' },
      { id: 'sfs.dead', indent: 2, text: 'remove succ; append last entry + 1' },
    ],
  },
  {
    name: 'stabilizeFromPredecessor',
    signature: 'n.stabilizeFromPredecessor(x)',
    lines: [
      { id: 'sfp.query', indent: 1, text: 's = x.succ_list' },
      { id: 'sfp.adopt', indent: 1, text: 'succ_list = [x] + s[0 .. r−2]' },
    ],
  },
  {
    name: 'rectify',
    signature: 'n.rectify(n′)',
    lines: [
      { id: 'rectify.if', indent: 1, text: 'if n′ ∈ (pred, n)' },
      { id: 'notify.adopt', indent: 2, text: 'pred = n′' },
      { id: 'rectify.query', indent: 1, text: 'else if pred does not reply' },
      { id: 'rectify.dead', indent: 2, text: 'pred = n′' },
      { id: 'notify.transfer', indent: 1, text: 'transfer keys to the new pred' },
    ],
  },
  {
    name: 'pred',
    signature: 'n.pred(), n.get_succ_list()',
    lines: [
      { id: 'defer.wait', indent: 1, text: 'wait until n’s own request completes' },
      { id: 'pred.return', indent: 1, text: 'return succ_list, pred' },
      { id: 'list.return', indent: 1, text: 'return succ_list' },
    ],
  },
]

/** The parts of the protocol that a scenario's actions use. */
export interface ChordFeaturesUsed {
  readonly verbs: ReadonlySet<string>
  /** The routing modes that individual lookups request. */
  readonly routings: ReadonlySet<unknown>
}

export function chordFeaturesUsedBy(actions: readonly ScenarioAction[]): ChordFeaturesUsed {
  return {
    verbs: new Set(actions.map((action) => action.do)),
    routings: new Set(actions.map(({ routing }) => routing)),
  }
}

const NOTHING: ChordFeaturesUsed = { verbs: new Set(), routings: new Set() }

/** Returns the pseudocode for the protocol variant and the features that a scenario uses. */
export function chordListing(
  settings: ChordSettings,
  { verbs, routings }: ChordFeaturesUsed = NOTHING,
): readonly ListingProcedure[] {
  const { variant, routing, successors, waits, replicas, looksAtItself } = settings
  const shown = new Map<string, ListingProcedure>(LECTURE.map((procedure) => [procedure.name, procedure]))
  const add = (...procedures: readonly ListingProcedure[]) => {
    for (const procedure of procedures) shown.set(procedure.name, procedure)
  }
  const usesLists = waits && successors > 1
  if (variant === 'paper') add(JOIN_WITH_LIST)
  if (variant === 'corrected') {
    shown.delete('notify')
    add(...CORRECTED)
  } else {
    if (usesLists && variant === 'lecture')
      add(withLine(shown.get('stabilize') as ListingProcedure, LIST_OF_SUCCESSOR, 1))
    if (waits || verbs.has('checkPredecessor')) add(CHECK_PREDECESSOR)
    if (waits || verbs.has('update')) add(UPDATE)
    if (usesLists || verbs.has('reconcile')) add(...RECONCILE)
  }
  const fixesFingers = routing === 'finger' || verbs.has('fixFingers') || verbs.has('maintain')
  if (fixesFingers || routings.has('finger')) {
    const [lookup, closest] = FINGER_LOOKUP as readonly [ListingProcedure, ListingProcedure]
    const hasBothRoutings = routings.has('successor') || routing === 'successor'
    add(hasBothRoutings ? withLine(lookup, BY_SUCCESSORS, 1) : lookup)
    add(usesLists ? withList(closest) : closest)
  }
  if (fixesFingers) add(FIX_FINGERS)
  if (waits) add(TIMEOUT)
  if (replicas > 1) add(REPLICATE)
  if (!looksAtItself) add(withoutOwnKeyCheck(shown.get('lookup') as ListingProcedure))
  return [...shown.values()]
}

/** find_successor in Stoica et al. (figure 5) does not check whether the node itself owns the key. */
function withoutOwnKeyCheck(lookup: ListingProcedure): ListingProcedure {
  const lines = lookup.lines.filter(({ id }) => id !== 'lookup.own' && id !== 'lookup.answer')
  return { ...lookup, lines }
}

/** Slide 30: the reply to stabilize also carries the successor's list. */
const LIST_OF_SUCCESSOR: ListingLine = {
  id: 'stabilize.list',
  indent: 1,
  text: 'succ_list = [succ] + succ.succ_list',
}

/** A node in the successor list may be closer to the key than any finger (section IV-E.3). */
function withList(closest: ListingProcedure): ListingProcedure {
  return withLine(closest, { id: 'closest.list', indent: 1, text: 'or a closer node from succ_list' }, 1)
}

/** Returns a procedure with `line` inserted before its last `after` lines. */
function withLine(procedure: ListingProcedure, line: ListingLine, after: number): ListingProcedure {
  const at = procedure.lines.length - after
  return { ...procedure, lines: [...procedure.lines.slice(0, at), line, ...procedure.lines.slice(at)] }
}
