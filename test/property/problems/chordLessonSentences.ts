// The meaning of each sentence with a number in the Chord lessons. This file must import nothing from `src`.

interface NodeResult {
  id: number
  alive: boolean
  successor: number | null
  predecessor: number | null
  successors: number[]
  fingers: number[]
  keys: Record<string, string>
}

interface Result {
  nodes: NodeResult[]
  operations: { key: number; owner: number; hops: number; path: number[] }[]
  event?: { node: number; from: number }
}

export interface LessonMoment {
  scenario: {
    config: { bits: number; firstFinger?: number; fingerRule?: string; joinedNode?: number }
    actions: readonly { do: string; node?: unknown; via?: number; from?: number; key?: number }[]
  }
  start: Result
  /** One step before `now`. */
  before: Result
  now: Result
  end: Result
}

type Meaning = (...numbers: number[]) => boolean

const isSame = (a: readonly unknown[], b: readonly unknown[]) => a.join() === b.join()
const isSameSet = (a: readonly number[], b: readonly number[]) =>
  isSame(
    a.toSorted((x, y) => x - y),
    b.toSorted((x, y) => x - y),
  )

/** In a pattern, # is one number, and @ is a list of numbers. */
function listMeanings({ scenario, start, before, now, end }: LessonMoment): Record<string, Meaning> {
  const { bits, firstFinger = 0, fingerRule } = scenario.config
  const size = 2 ** bits
  const distance = (from: number, to: number) => (to - from + size) % size
  const state = (id: number, at = now) => at.nodes.find((node) => node.id === id) as NodeResult
  const live = (at = now) => at.nodes.filter(({ alive }) => alive).map(({ id }) => id)
  const ownerOf = (id: number, at = now) => live(at).toSorted((a, b) => distance(id, a) - distance(id, b))[0]
  const holders = (key: number, at = now) => live(at).filter((id) => key in state(id, at).keys)
  const action = (verb: string) => scenario.actions.find((other) => other.do === verb)
  const does = (verb: string, from: number, key: number) =>
    scenario.actions.some((other) => other.do === verb && other.from === from && other.key === key)
  const joining = (action('join')?.node ?? scenario.config.joinedNode) as number
  const crashed = action('crash')?.node as number
  const [request] = end.operations
  const actor = now.event?.node as number
  const keyOfRun = action('get')?.key as number
  const stores = (key: number, node: number) => ownerOf(key) === node && isSame(holders(key), [node])
  const nextHop = (node: number) => request.path[request.path.indexOf(node) + 1]
  const movedKeys = () => Object.keys(state(joining, end).keys).map(Number)
  const startOfFinger = (i: number) => (joining + 2 ** (i - firstFinger)) % size
  const isStart: Meaning = (i, node, offset, sum) =>
    node === joining && offset === 2 ** (i - firstFinger) && sum === startOfFinger(i)
  const fingers = () => state(joining).fingers
  /** The first node that the step has added to the table. The node itself may follow in the same step. */
  const newestFinger = () => fingers().find((id) => !state(joining, before).fingers.includes(id))
  const servesAs = (node: number | undefined, skipped: number, first: number, last = first) =>
    fingers().indexOf(node as number) + skipped === first - firstFinger &&
    fingers().lastIndexOf(node as number) === last - firstFinger
  const isLastRun: Meaning = (first, last) => servesAs(newestFinger(), 1, first, last)
  const isOwnRun: Meaning = (node, first, last) => node === joining && servesAs(node, 0, first, last)
  const followsFinger: Meaning = (from, to, i, key) => {
    const limit = distance(from, key) + Number(fingerRule === 'atMostKey')
    const last = state(from).fingers.findLastIndex((id) => id !== from && distance(from, id) < limit)
    return (
      key === request.key &&
      actor === from &&
      nextHop(from) === to &&
      last === i - firstFinger &&
      state(from).fingers[last] === to
    )
  }
  const isReplicated = (key: number, owner: number, others: number[]) =>
    ownerOf(key) === owner &&
    isSameSet(holders(key), [owner, ...others]) &&
    isSame(state(owner).successors.slice(0, others.length), others)
  const survives: Meaning = (key, count, ...nodes) => count === nodes.length && isSameSet(holders(key), nodes)
  const isRestored: Meaning = (key, count, ...nodes) =>
    survives(key, count, ...nodes) &&
    isSame(
      nodes.filter((id) => !holders(key, start).includes(id)),
      nodes.slice(-1),
    )
  const startOf = (node: number, i: number) => (node + 2 ** (i - firstFinger)) % size
  const fingerOf = (node: number, i: number, at = now) => state(node, at).fingers[i - firstFinger]
  const listStale = (at = now) =>
    at.nodes.flatMap(({ id, fingers }) =>
      fingers
        .map((_, index) => ({ id, i: index + firstFinger }))
        .filter(({ i }) => fingerOf(id, i, at) !== ownerOf(startOf(id, i))),
    )
  const isStale = (i: number, node: number) => listStale().some((other) => other.id === node && other.i === i)
  const isNewRange: Meaning = (from, to) => to === joining && from !== to && ownerOf((from + 1) % size) === to
  /** Accepts both "n + offset = start" and "(n + offset) mod size = start". */
  const isSum = (node: number, i: number, [base, offset, ...rest]: number[]) =>
    isSame(
      [base, offset, ...rest],
      [node, 2 ** (i - firstFinger), ...(base + offset < size ? [] : [size]), startOf(node, i)],
    )
  const isStaleExample: Meaning = (i, node, ...sum) => isStale(i, node) && isSum(node, i, sum)
  const areStaleInRange: Meaning = (count, from, to) =>
    isNewRange(from, to) &&
    listStale().length === count &&
    listStale().every(({ id, i }) => ownerOf(startOf(id, i)) === to)
  const isOnlyStale: Meaning = (...numbers) => listStale().length === 1 && isStaleExample(...numbers)
  const isNewFinger: Meaning = (i, ...rest) =>
    isSum(joining, i, rest.slice(0, -1)) &&
    fingerOf(joining, i) === rest.at(-1) &&
    ownerOf(startOf(joining, i)) === rest.at(-1)
  /** The numbers of the fingers that the acting node has repaired. */
  const repaired = () =>
    listStale(start)
      .filter(({ id, i }) => id === actor && fingerOf(id, i) === joining)
      .map(({ i }) => i)
  const repairedStarts = () => repaired().map((i) => startOf(actor, i))
  const ends = (list: number[]) => [list[0], list.at(-1)]
  const isOneRepair: Meaning = (i, ...rest) =>
    isSame(repaired(), [i]) && isSum(actor, i, rest.slice(0, -1)) && rest.at(-1) === joining
  const isListedRepair: Meaning = (...numbers) => isSame(numbers, [...ends(repaired()), ...repairedStarts(), joining])
  const second = end.operations[1]
  const fork = () => request.path.find((_, i) => request.path[i + 1] !== second.path[i + 1]) as number
  const isFaster: Meaning = (after, before) => after === second.hops && before === request.hops && after < before
  const isShortcut: Meaning = (from, to, ...hops) =>
    from === fork() && to === joining && second.path[second.path.indexOf(from) + 1] === to && isFaster(...hops)
  /** The first two nodes with stale fingers have key steps of their own. */
  const laterNodes = () =>
    scenario.actions
      .filter((other) => other.do === 'fixFingers')
      .slice(3)
      .map(({ node }) => node)
  return {
    'Key # is stored on node #': stores,
    'Consistent hashing stores each key on the first node at or after the key’s identifier, so key # is on node #':
      stores,
    'The identifiers wrap around to #': (zero) => zero === 0 && ownerOf(keyOfRun) < keyOfRun,
    'Node # reads key #': (node, key) => actor === node && does('get', node, key),
    'The key lies in the range of its successor, node #, so the request needs one hop': (node) =>
      state(actor).successor === node && request.owner === node && request.hops === 1,
    'Node # has found key # on node # without a directory, because every node applies the same rule': (
      from,
      key,
      node,
    ) => does('get', from, key) && now.operations[0].owner === node,
    'Node # writes key #': (node, key) => actor === node && does('put', node, key),
    'No node has an identifier of # or higher': (key) => key === action('put')?.key && live().every((id) => id < key),
    'Which node should store key #': (key) => key === action('put')?.key,
    'The identifier space wraps around from # to #, so key # is stored on node #': (last, zero, key, node) =>
      last === size - 1 && zero === 0 && node < key && stores(key, node),
    'Node # reads key # and finds it on node #, because reads and writes map a key to the same node': (
      from,
      key,
      node,
    ) => does('get', from, key) && now.operations[1].owner === node && now.operations[2].owner === node,

    'The finger table of node #': (node) => node === joining,
    'Node # will join this ring and fill its finger table with # shortcuts': (node, count) =>
      node === joining && state(node, end).fingers.length === count,
    'Which nodes should node # know in order to reach any key quickly': (node) => node === joining,
    'Finger # starts at # + # = #': (i, ...sum) => isStart(i, ...sum) && fingers()[i - firstFinger] === newestFinger(),
    'Finger # starts at (# + #) mod # = #': (i, node, offset, modulus, sum) =>
      modulus === size && isStart(i, node, offset, sum) && fingers()[i - firstFinger] === newestFinger(),
    'The first node at or after this ID is node #': (node) =>
      newestFinger() === node && ownerOf(startOfFinger(fingers().indexOf(node) + firstFinger)) === node,
    'The same node serves as finger #': isLastRun,
    'The same node serves as fingers # and #': isLastRun,
    'The same node serves as fingers # to #': isLastRun,
    'Node # itself serves as finger #': isOwnRun,
    'Node # itself serves as fingers # and #': isOwnRun,
    'Node # itself serves as fingers # to #': isOwnRun,

    'Node # looks up key #': (node, key) => does('lookup', node, key),
    'Node # will look up key #': (node, key) => does('lookup', node, key),
    'Hop #': (hop) => request.path[hop - 1] === actor,
    'Node # sends the lookup to node #, because finger # is its last finger before key #': followsFinger,
    'Node # sends the lookup to node #, because finger # is its last finger at or before key #': followsFinger,
    'Key # lies between node # and its successor, so the successor owns the key': (key, node) =>
      key === request.key && node === actor && state(node).successor === ownerOf(key),
    'The lookup goes to node #': (node) => nextHop(actor) === node,
    'Node # owns key #': (node, key) => key === request.key && node === request.owner && node === ownerOf(key),
    'The lookup took # hops': (hops) => hops === request.hops,
    'The lookup therefore needs only # hops': (hops) => hops === request.hops,
    'With successors only, it would take # hops': (hops) => {
      let count = 0
      for (let node = request.path[0]; node !== request.owner; node = state(node).successor as number) count++
      return hops === count && hops > request.hops
    },

    'Node # joins the ring': (node) => node === joining,
    'Node # wants to join the ring and must first find its successor': (node) => node === joining && !state(node),
    'It will ask node #, the only node that it knows': (node) => node === action('join')?.via,
    'Which pointers must change before node # is part of the ring': (node) => node === joining,
    'Node # finds its successor, node #, the first node after identifier #': (node, successor, id) =>
      node === joining && id === node && state(node).successor === successor && ownerOf(id, start) === successor,
    'Stabilization begins: node # asks node #, “Who is your predecessor?” The answer is still node #': (
      from,
      to,
      old,
    ) => now.event?.from === from && actor === to && state(to).predecessor === old,
    'How can node # find out about node #': (node, other) => other === joining && state(other).successor === node,
    'Node # makes node # its predecessor': (node, other) =>
      (movedKeys().length === 0 ? actor : now.event?.from) === node && state(node).predecessor === other,
    'It sends keys @ to the new owner, node #': (...ids) =>
      ids.at(-1) === joining &&
      actor === joining &&
      isSameSet(ids.slice(0, -1), Object.keys(state(joining).keys).map(Number)),
    'It sends # keys to the new owner, node #': (count, node) => node === joining && count === movedKeys().length,
    'Node # runs stabilize() and makes node # its successor': (node, other) =>
      actor === node && state(node).successor === other,
    'It has learned about the new node from node #': (node) => now.event?.from === node,
    'The join is complete: nodes @ point to each other correctly': (a, b, c) =>
      b === joining &&
      isSame([state(a).successor, state(b).successor, state(b).predecessor, state(c).predecessor], [b, c, a, b]),
    'The new node has taken over keys @': (...keys) => isSameSet(keys, movedKeys()),
    'The new node has taken over # keys': (count) => count === movedKeys().length,

    'Node # joins: the fingers': (node) => node === joining,
    'Node # has joined, but no finger points to it yet': (node) =>
      node === joining && now.nodes.every(({ fingers }) => !fingers.includes(node)),
    [`Finger i of node n should point to the first node at or after its start, (n + #${['ⁱ', 'ⁱ⁻¹'][firstFinger]}) mod #`]:
      (base, modulus) => base === 2 && modulus === size,
    'Which fingers should point to node #': (node) => node === joining,
    '# finger is stale, because it starts in (#, #, the only range with a new owner': (count, ...range) =>
      count === 1 && areStaleInRange(count, ...range),
    '# fingers are stale, because they start in (#, #, the only range with a new owner': (count, ...range) =>
      count > 1 && areStaleInRange(count, ...range),
    'For example, finger # of node # starts at # + # = #': isStaleExample,
    'For example, finger # of node # starts at (# + #) mod # = #': isStaleExample,
    'Finger # of node # starts at # + # = #': isOnlyStale,
    'Finger # of node # starts at (# + #) mod # = #': isOnlyStale,
    'Node # still finds key #: correct successors decide the owner, and fingers only save hops': (node, key) =>
      does('lookup', node, key) && now.operations[0].owner === ownerOf(key),
    'It takes # hops': (hops) => hops === request.hops,
    'But its finger # is stale, so it takes # hops': (i, hops) =>
      isStale(i, request.path[0]) && isShortcut(request.path[0], joining, second.hops, hops),
    'But finger # of node # is stale, so it takes # hops': (i, node, hops) =>
      isStale(i, node) && isShortcut(node, joining, second.hops, hops),
    'But node # has no fingers, so it takes # hops': (node, hops) =>
      node === fork() && state(node).fingers.length === 0 && isFaster(second.hops, hops),
    'Node # runs fix_fingers() and fills its empty table with the owner of each start': (node) =>
      node === joining && fingers().length === bits && listStale().every(({ id }) => id !== node),
    'Its finger # starts at # + # = # and points to node #': isNewFinger,
    'Its finger # starts at (# + #) mod # = # and points to node #': isNewFinger,
    'Node # runs fix_fingers()': (node) => node === actor,
    'Its finger # starts at # + # = #, so it now points to node #': isOneRepair,
    'Its finger # starts at (# + #) mod # = #, so it now points to node #': isOneRepair,
    'Its fingers # and # start at @, so they now point to node #': isListedRepair,
    'Its fingers # to # start at @, so they now point to node #': isListedRepair,
    'Its fingers # to # start from # to #, so they now point to node #': (...numbers) =>
      isSame(numbers, [...ends(repaired()), ...ends(repairedStarts()), joining]),
    'That leaves # stale finger': (count) => count === 1 && listStale().length === 1,
    'That leaves # stale fingers': (count) => count > 1 && listStale().length === count,
    '# more nodes run fix_fingers()': (count) => count > 1 && count === laterNodes().length,
    'Their # fingers that start in (#, # now point to node #': (count, from, to, node) =>
      isNewRange(from, to) &&
      listStale(start).filter(({ id, i }) => laterNodes().includes(id) && fingerOf(id, i) === node).length === count,
    'Node # looks up key # again': (node, key) => second.path[0] === node && second.key === key && request.key === key,
    'It can now jump to node #, so the lookup takes # hops instead of #': (...numbers) =>
      isShortcut(second.path[0], ...numbers),
    'Node # can now jump to node #, so the lookup takes # hops instead of #': isShortcut,
    'Node # now has fingers, so the lookup takes # hops instead of #': (node, ...hops) =>
      node === joining && node === fork() && isFaster(...hops),
    'It takes # hops, as before': (hops) => hops === request.hops && hops === second.hops,

    'Successor lists repair the ring after node # crashes': (node) => node === crashed,
    'Each node keeps a successor list: the next k = # nodes on the ring': (k) =>
      now.nodes.every(({ successors }) => successors.length === k),
    'Node # crashes': (node) => actor === node && !state(node).alive,
    'The ring stays connected, because the successor list of node # also holds nodes @': (node, ...others) =>
      isSame(state(node).successors, [crashed, ...others]),
    'Node # still believes that node # is its successor': (node, dead) =>
      dead === crashed && !state(dead).alive && state(node).successor === dead,
    'Node # gets no reply from node #, so it asks node #': (node, dead, next) =>
      actor === node && dead === crashed && now.event?.from === next && state(node, start).successor === dead,
    'Node # concatenates its successor, node #, with that node’s list': (node, next) =>
      actor === node && isSame(state(node).successors, [next, ...state(next).successors.slice(0, -1)]),
    'Node # therefore drops out of the list': (node) =>
      state(actor, start).successors.includes(node) && !state(actor).successors.includes(node),
    'Node # has stabilized too, so every list holds # live nodes again': (node, k) =>
      scenario.actions.at(-1)?.node === node &&
      live().every(
        (id) => new Set(state(id).successors.filter((other) => other !== id && state(other).alive)).size === k,
      ),

    'Key # survives the crash of node #': (key, node) => node === crashed && holders(key).length > 0,
    '# replicas': (count) => holders(keyOfRun).length === count,
    'Replication: key # is stored on its owner, node #, and on the next successor, node #': (key, owner, next) =>
      isReplicated(key, owner, [next]),
    'Replication: key # is stored on its owner, node #, and on the next # successors, nodes @': (
      key,
      owner,
      count,
      ...next
    ) => count === next.length && isReplicated(key, owner, next),
    'What happens to key # if node # crashes': (key, node) => node === crashed && ownerOf(key) === node,
    'Key # is not lost, because # replica remains, on node #': survives,
    'Key # is not lost, because # replicas remain, on nodes @': survives,
    'Which node will answer a read of key # now': (key) => key === keyOfRun,
    'A read of key # succeeds before any repair, because the request goes to node #, which has a replica': (
      key,
      node,
    ) => now.operations[0].owner === node && holders(key).includes(node) && state(node).predecessor === crashed,
    'Node # gets no reply from node # and marks it dead': (node, dead) =>
      actor === node && dead === crashed && state(node, start).successor === dead,
    'It switches to node #, the next entry in its successor list': (node) =>
      state(actor).successor === node && state(actor, start).successors[1] === node,
    'The predecessor of node # is now node #': (node, other) => actor === node && state(node).predecessor === other,
    'Node # therefore owns key # and replicates the key to its successors': (node, key) =>
      key === keyOfRun && ownerOf(key) === node,
    'Key # has # replicas again: on nodes @, and a new one on node #': isRestored,
  }
}

/** The pattern also matches the singular of "nodes", "keys" and "hops". */
function compilePattern(pattern: string): RegExp {
  const source = pattern
    .replace(/[()+?]/g, '\\$&')
    .replace(/\b(nodes|keys|hops)\b/g, '$1?')
    .replaceAll('#', '[NK]?\\d+')
    .replaceAll('@', '\\d+(?:(?:,| and) \\d+)*')
  return new RegExp(`^${source}[.?]?$`)
}

/** Returns the sentences with a number that are false, or that have no known meaning. */
export function listFalseSentences(texts: readonly string[], moment: LessonMoment): string[] {
  const meanings = Object.entries(listMeanings(moment))
  return texts
    .flatMap((text) => text.replace(/[*[\]]/g, '').split(/(?<=\.) /))
    .filter((sentence) => {
      const numbers = sentence.match(/\d+/g)?.map(Number)
      return numbers && !meanings.find(([pattern]) => compilePattern(pattern).test(sentence))?.[1](...numbers)
    })
}
