import { countWhere, readInvariant } from './context.ts'

const membersOf = ({ result }) => result.nodes.filter(({ alive, successor }) => alive && successor !== null)
const liveIdsOf = ({ result }) => result.nodes.flatMap(({ id, alive }) => (alive ? id : []))
const holdersOf = ({ result }, key) => result.nodes.filter(({ keys }) => key in keys)
const storedKeysOf = ({ result }) => [...new Set(result.nodes.flatMap(({ keys }) => Object.keys(keys).map(Number)))]
const ownerOf = (ids, key) => ids.find((id) => id >= key) ?? ids[0]
const operationOf = (context, action) => context.result.operations[context.recordOf(action)?.operation.id - 1]

/** Follows each member's first live successor. */
function followSuccessors(context) {
  const members = membersOf(context)
  const isMember = (id) => members.some((node) => node.id === id)
  const next = new Map(members.map(({ id, successors }) => [id, successors.find(isMember)]))
  const cycleOf = (id) => {
    const path = []
    for (let at = id; at !== undefined; at = next.get(at)) {
      if (path.includes(at)) return path.slice(path.indexOf(at))
      path.push(at)
    }
    return []
  }
  const cycles = new Set(members.flatMap(({ id }) => Math.min(...cycleOf(id))).filter(Number.isFinite))
  return { members, next, cycleCount: cycles.size, onCycle: new Set(members.flatMap(({ id }) => cycleOf(id))) }
}

/** Tries every key from every member with the protocol, each in its own copy of the final state. */
export function measureRealSuccessRate(run) {
  const members = run.end.addresses.filter((id) => run.end.status(id) === 'up' && run.end.state(id).successor !== null)
  const size = 2 ** run.scenario.config.bits
  let found = 0
  for (const from of members)
    for (let key = 0; key < size; key++) {
      const [lookup] = run.tryActions([{ do: 'lookup', from, key }])
      found += Number(
        lookup.result?.owner ===
          ownerOf(
            members.toSorted((a, b) => a - b),
            key,
          ),
      )
    }
  return found / (members.length * size)
}

export const CHORD_READERS = {
  request(context, action) {
    const operation = operationOf(context, action)
    if (!operation) return 'Never starts'
    if (operation.owner === null) return 'No answer'
    if (operation.do === 'get') return operation.value ?? 'No value'
    return `Node ${operation.owner}${operation.ok ? '' : ', not the owner'}`
  },
  hops: (context, action) => operationOf(context, action).hops,
  time: (context, action) => context.durationOf(action),
  secondAnswer({ recording, recordOf }, action, { reading }) {
    const id = recordOf(action)?.operation.id
    const answers = countWhere(
      recording.messages,
      ({ message, lost, endStep }) =>
        message.kind === 'answer' && message.query.operation === id && !lost && endStep < Infinity,
    )
    return reading.type === 'count' ? Math.max(0, answers - 1) : answers > 1
  },
  ring(context, _, { reading: { text } }) {
    const { members, next, cycleCount, onCycle } = followSuccessors(context)
    if (text === 'None') return members.length === 0
    if (text.startsWith('Broken')) return [...next.values()].includes(undefined)
    if (text.startsWith('Split')) return text === `Split into ${cycleCount} rings`
    if (text.startsWith('Skips')) return onCycle.size < members.length
    if (text.startsWith('Only')) return text === `Only node ${liveIdsOf(context)}`
    const needsList = members.some(({ id, successor }) => onCycle.has(id) && next.get(id) !== successor)
    if (text.includes('predecessor')) return members.some(({ id, predecessor }) => next.get(predecessor) !== id)
    return cycleCount === 1 && needsList === text.includes('successor lists')
  },
  join(context, id, { reading: { text }, isBad }) {
    const { next } = followSuccessors(context)
    if (!context.isUp(Number(id))) return true
    const isLinked = [...next].some(([other, successor]) => successor === Number(id) && other !== successor)
    const { predecessor } = context.end.state(Number(id))
    return text === 'Joined' ? isLinked || next.size === 1 : isBad && (!isLinked || predecessor === null)
  },
  joinTime({ recording }, id) {
    const own = recording.steps.filter(({ node }) => node === Number(id))
    const start = own.findLast(({ input }) => input?.do === 'join')
    return own.find(({ index, after }) => index > start.index && after?.successor != null).time_us - start.time_us
  },
  fingers: ({ result }, id) => result.nodes.find((node) => node.id === Number(id)).fingers.length,
  staleFingers(context) {
    const members = membersOf(context)
    const [ids, size] = [members.map(({ id }) => id), 2 ** context.config.bits]
    return members.flatMap(({ id, fingers }) =>
      fingers.filter((finger, i) => finger !== ownerOf(ids, (id + 2 ** i) % size)),
    ).length
  },
  lostKeys: (context) => countWhere(Object.keys(context.config.keys), (key) => holdersOf(context, key).length === 0),
  unavailableKeys: (context) =>
    countWhere(storedKeysOf(context), (key) =>
      liveIdsOf(context).every((from) => context.request({ do: 'get', from, key })?.result?.value == null),
    ),
  misplacedKeys(context, _, { reading: { count } }) {
    const ids = membersOf(context).map(({ id }) => id)
    const isElsewhere = (key) => holdersOf(context, key).every(({ id }) => id !== ownerOf(ids, key))
    return count <= countWhere(storedKeysOf(context), isElsewhere)
  },
  movedKeys(context, id, { reading: { count }, label }) {
    const { keys } = context.result.nodes.find((node) => node.id === Number(id))
    const before = context.recording.frame(0).state(Number(id))?.keys ?? {}
    return count <= Object.keys(label.includes(' to ') ? keys : before).length
  },
  replicas: (context, key) => countWhere(holdersOf(context, key), ({ alive }) => alive),
  guarantee: ({ config }, setting) => config[setting],
  pointers(context) {
    const members = membersOf(context)
    const idAt = (i) => members.at(i % members.length).id
    return countWhere(
      members,
      ({ predecessor, successors }, i) =>
        (predecessor !== idAt(i - 1) && members.length > 1) || successors.some((id, k) => id !== idAt(i + k + 1)),
    )
  },
  successRate: ({ run }, _, { reading: { text } }) =>
    Math.abs(Number.parseFloat(text) - 100 * measureRealSuccessRate(run)) <= 0.1,
  invariant: readInvariant,
}
