import type { PseudocodeLine, PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { ChordAction } from './config.ts'
import { formatEligibleFingerInterval } from './node/routing.ts'
import type { ChordSettings } from './settings.ts'

const JOIN_LINES = { clear: 'pred = nil', ask: 'succ = n′.find_successor(n)' }

/** The first lines of every lookup, which test whether the node or its successor owns the key. */
const OWNER_TEST_LINES = {
  own: 'if key ∈ (pred, n]',
  answer: '  return n',
  if: 'if key ∈ (n, succ]',
  last: '  return succ.answer(key)',
}

/**
 * The pseudocode of the lecture. `stabilize` and `notify` are from CS162 slide 14. `join` and `lookup` restate slides
 * 13 and 16 in the same style.
 */
const LECTURE: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('join', 'n.join(n′)', JOIN_LINES),
  definePseudocodeProcedure('find', 'n.find_successor(id)', {
    if: 'if id ∈ (n, succ]',
    return: '  return succ',
    forward: 'return succ.find_successor(id)',
  }),
  definePseudocodeProcedure('stabilize', 'n.stabilize()', {
    ask: 'x = succ.pred',
    if: 'if x ∈ (n, succ)',
    adopt: '  succ = x',
    notify: 'succ.notify(n)',
  }),
  definePseudocodeProcedure('pred', 'n.pred()', { return: 'return pred' }),
  definePseudocodeProcedure('notify', 'n.notify(n′)', {
    if: 'if pred = nil or n′ ∈ (pred, n)',
    adopt: '  pred = n′',
    transfer: '  transfer to n′ the keys it owns',
  }),
  definePseudocodeProcedure('lookup', 'n.lookup(key)', { ...OWNER_TEST_LINES, forward: 'return succ.lookup(key)' }),
  definePseudocodeProcedure('answer', 'n.answer(key)', { return: 'return n' }),
  definePseudocodeProcedure('take', 'n.receive_keys(keys)', { store: 'store the keys' }),
  definePseudocodeProcedure('left', 'n.on_leave(n′)', {
    predecessor: 'if pred = n′: pred = n′.pred',
    keys: 'store the keys of n′',
    successor: 'if succ = n′: succ = n′.succ',
  }),
  definePseudocodeProcedure('leave', 'n.leave()', {
    successor: 'send pred and all keys to succ',
    predecessor: 'send succ to pred',
  }),
  definePseudocodeProcedure('create', 'n.create()', { pred: 'pred = nil', succ: 'succ = n' }),
]

/** A lookup that uses the finger table, from figure 5 of the Chord paper (Stoica et al. 2003). */
const FINGER_LOOKUP = definePseudocodeProcedure('lookup', 'n.lookup(key)', {
  ...OWNER_TEST_LINES,
  closest: 'n′ = closest_preceding_node(key)',
  forward: 'return n′.lookup(key)',
})

const defineClosestPrecedingNode = ({ fingerRule, firstFinger }: ChordSettings): PseudocodeProcedure =>
  definePseudocodeProcedure('closest_preceding_node', 'n.closest_preceding_node(id)', {
    'closest.for': firstFinger === 0 ? 'for i = m − 1 downto 0' : 'for i = m downto 1',
    'closest.if': `  if finger[i] ∈ ${formatEligibleFingerInterval('n', 'id', fingerRule)}`,
    'closest.return': '    return finger[i]',
    'closest.self': 'return n',
  })

/** An extra line for scenarios in which some lookups follow successors and others use fingers. */
const BY_SUCCESSORS: PseudocodeLine = { id: 'lookup.successor', indent: 1, text: 'if not using fingers: n′ = succ' }

/** The pseudocode of fix_fingers, from figure 6 of the Chord paper (Stoica et al. 2003). */
const defineFixFingers = ({ firstFinger }: ChordSettings): PseudocodeProcedure =>
  definePseudocodeProcedure('fix_fingers', 'n.fix_fingers()', {
    'fix.next': 'i = next finger to refresh',
    'fix.ask': `x = n.find_successor(n + ${firstFinger === 0 ? '2^i' : '2^(i−1)'})`,
    'fix.set': 'finger[i] = x',
  })

const CHECK_PREDECESSOR = definePseudocodeProcedure('check_predecessor', 'n.check_predecessor()', {
  'check.if': 'if pred does not reply',
  'check.nil': '  pred = nil',
})

const UPDATE = definePseudocodeProcedure('update', 'n.update()', {
  while: 'while succ does not reply',
  drop: '  remove succ from succ_list',
})

const RECONCILE: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('reconcile', 'n.reconcile()', {
    ask: 's = succ.get_succ_list()',
    copy: 'succ_list = [succ] + s[0 .. r−2]',
  }),
  definePseudocodeProcedure('list', 'n.get_succ_list()', { return: 'return succ_list' }),
]

/**
 * The pseudocode of join in the `paper` variant, which follows the simulator of Chord's authors. The new node copies
 * its successor's list and then runs stabilize at once. The join fails if the successor is dead.
 */
const JOIN_WITH_LIST = definePseudocodeProcedure('join', 'n.join(n′)', {
  ...JOIN_LINES,
  list: 'succ_list = [succ] + succ.succ_list',
  stabilize: 'n.stabilize()',
})

/** How a node handles a timeout (Stoica et al. 2003, section IV-E.3). */
const TIMEOUT = definePseudocodeProcedure('timeout', 'n.timeout(n′)', {
  retry: 'retry with the next closest node',
  fail: 'if no node is left: report failure',
})

const REPLICATE = definePseudocodeProcedure('replicate', 'n.replicate()', {
  send: 'send own keys to the successors',
  keep: 'each successor stores replicas',
  release: 'the node after them deletes replicas',
})

/** The procedures of the version of Chord that Zave (2017) proves correct. */
const CORRECTED: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('join', 'n.join(n′)', {
    clear: 'p = n′.find_predecessor(n)',
    ask: 'succ_list = p.succ_list; pred = p',
  }),
  definePseudocodeProcedure('stabilize', 'n.stabilizeFromSuccessor()', {
    'sfs.query': 's, x = succ.succ_list, succ.pred',
    'sfs.copy': 'succ_list = [succ] + s[0 .. r−2]',
    'sfs.if': 'if x ∈ (n, succ)',
    'sfs.next': '  n.stabilizeFromPredecessor(x)',
    notify: 'succ.rectify(n)',
    'sfs.else': 'if succ does not reply',
    'sfs.dead': '  remove succ; append last entry + 1',
  }),
  definePseudocodeProcedure('stabilizeFromPredecessor', 'n.stabilizeFromPredecessor(x)', {
    'sfp.query': 's = x.succ_list',
    'sfp.adopt': 'succ_list = [x] + s[0 .. r−2]',
  }),
  definePseudocodeProcedure('rectify', 'n.rectify(n′)', {
    if: 'if n′ ∈ (pred, n)',
    'notify.adopt': '  pred = n′',
    query: 'else if pred does not reply',
    dead: '  pred = n′',
    'notify.transfer': 'transfer keys to the new pred',
  }),
  definePseudocodeProcedure('pred', 'n.pred(), n.get_succ_list()', {
    'defer.wait': 'wait until n’s own request completes',
    return: 'return succ_list, pred',
    'list.return': 'return succ_list',
  }),
]

/** Returns the pseudocode for the protocol variant, and for the procedures that the scenario's actions use. */
export function createChordPseudocode(
  settings: ChordSettings,
  actions: readonly ChordAction[] = [],
): readonly PseudocodeProcedure[] {
  const verbs = new Set(actions.map((action) => action.do))
  const routings = new Set(actions.map((action) => (action.do === 'lookup' ? action.routing : undefined)))
  const { variant, routing, successors, waits, replicas, looksAtItself } = settings
  const shown = new Map<string, PseudocodeProcedure>(LECTURE.map((procedure) => [procedure.name, procedure]))
  const add = (...procedures: readonly PseudocodeProcedure[]) => {
    for (const procedure of procedures) shown.set(procedure.name, procedure)
  }
  const usesLists = waits && successors > 1
  if (variant === 'paper') add(JOIN_WITH_LIST)
  if (variant === 'corrected') {
    shown.delete('notify')
    add(...CORRECTED)
  } else {
    if (usesLists && variant === 'lecture')
      add(withLine(shown.get('stabilize') as PseudocodeProcedure, LIST_OF_SUCCESSOR))
    if (waits || verbs.has('checkPredecessor')) add(CHECK_PREDECESSOR)
    if (waits || verbs.has('update')) add(UPDATE)
    if (usesLists || verbs.has('reconcile')) add(...RECONCILE)
  }
  const fixesFingers = routing === 'finger' || verbs.has('fixFingers') || verbs.has('maintain')
  if (fixesFingers || routings.has('finger')) {
    const closest = defineClosestPrecedingNode(settings)
    const hasBothRoutings = routings.has('successor') || routing === 'successor'
    add(hasBothRoutings ? withLine(FINGER_LOOKUP, BY_SUCCESSORS) : FINGER_LOOKUP)
    add(usesLists ? withLine(closest, CLOSEST_IN_LIST) : closest)
  }
  if (fixesFingers) add(defineFixFingers(settings))
  if (waits) add(TIMEOUT)
  if (replicas > 1) add(REPLICATE)
  if (!looksAtItself) add(withoutOwnKeyCheck(shown.get('lookup') as PseudocodeProcedure, settings))
  return [...shown.values()]
}

/**
 * Removes the lines in which a node checks whether it owns the key itself, because the paper's find_successor has no
 * such check (Stoica et al., figure 5). The finger rule `atMostKey` lets a query reach the node whose identifier equals
 * the key, so with that rule the node still checks for this case.
 */
function withoutOwnKeyCheck(lookup: PseudocodeProcedure, { fingerRule }: ChordSettings): PseudocodeProcedure {
  const lines =
    fingerRule === 'atMostKey'
      ? lookup.lines.map((line) => (line.id === 'lookup.own' ? { ...line, text: 'if key = n' } : line))
      : lookup.lines.filter(({ id }) => id !== 'lookup.own' && id !== 'lookup.answer')
  return { ...lookup, lines }
}

/** An extra line of stabilize, which copies the successor's own successor list (CS162 slide 30). */
const LIST_OF_SUCCESSOR: PseudocodeLine = {
  id: 'stabilize.list',
  indent: 1,
  text: 'succ_list = [succ] + succ.succ_list',
}

/**
 * An extra line of `closest_preceding_node` that also searches the successor list. A node in that list may be closer to
 * the key than any finger (Stoica et al. 2003, section IV-E.3).
 */
const CLOSEST_IN_LIST: PseudocodeLine = { id: 'closest.list', indent: 1, text: 'or a closer node from succ_list' }

/** Returns a procedure with `line` inserted before its last line. */
function withLine(procedure: PseudocodeProcedure, line: PseudocodeLine): PseudocodeProcedure {
  return { ...procedure, lines: procedure.lines.toSpliced(-1, 0, line) }
}
