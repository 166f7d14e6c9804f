import { countWhere, readInvariant } from './context.ts'

const operationOf = (context, action) => context.result.operations[context.recordOf(action).operation.id - 1]
const hasSucceeded = (operation) => operation?.result?.status === 'ok'
const listVersions = (copy) => (copy ? [copy, ...(copy.siblings ?? [])] : [])

function readResult(context, action, { reading: { text } }) {
  const { do: verb, status, value, siblings } = operationOf(context, action)
  if (status !== 'ok') return { pending: 'No result', failed: 'Fails', unavailable: 'Times out' }[status]
  if (verb === 'put') return 'Succeeds'
  const isStale = context.recordOf(action).operation.judgement.get.fresh === false
  return (
    text.endsWith('(stale)') === isStale && (siblings !== undefined || text.startsWith(`Returns ${value ?? 'NIL'}`))
  )
}

/** Returns the request that the value is about: by the last writer, or by the last other client. */
function prepareRequest({ result: { operations } }, verb, key) {
  const writer = operations.findLast((one) => one.do === 'put')?.client
  const reader = operations.findLast(({ client }) => client !== writer)?.client ?? writer
  const client = verb === 'read' ? reader : (writer ?? 'writer')
  return [
    { do: 'recover', node: client },
    verb === 'read' ? { do: 'get', client, key } : { do: 'put', client, key, value: 'new' },
  ]
}

/** The values about one key are about the last key on which the replicas differ. */
function findLatestKey({ result }) {
  const keys = Object.entries(result.replicas)
  const differs = ([, copies]) => new Set(Object.values(copies).map((copy) => JSON.stringify(copy))).size > 1
  return (keys.findLast(differs) ?? keys.at(-1))?.[0] ?? 'x'
}

const listHoldersOfNewest = ({ result, outcome }, key) => {
  const { text } = outcome.find(({ id }) => id === `value:${key}`).reading
  const formatCopy = (copy) =>
    listVersions(copy)
      .map(({ value }) => value)
      .sort((a, b) => a.localeCompare(b))
      .join()
  return Object.keys(result.replicas[key]).filter(
    (node) =>
      formatCopy(result.replicas[key][node]) ===
      text
        .split(' | ')
        .sort((a, b) => a.localeCompare(b))
        .join(),
  )
}

export const QUORUM_READERS = {
  read: readResult,
  write: readResult,
  duration: (context, request) => context.durationOf(request.split(':')[1]),
  failedRequests: ({ result }) => countWhere(result.operations, ({ status }) => status !== 'ok'),
  staleReads: ({ end }) => countWhere(end.operations, (one) => hasSucceeded(one) && one.judgement.get?.fresh === false),
  unsentRequests: ({ scenario, result }) =>
    countWhere(scenario.actions, (action) => /^(?:get|put)$/.test(action.do) && !action.omitted) -
    result.operations.length,
  value: ({ result }, key, { reading: { text } }) => {
    const stored = Object.values(result.replicas[key])
      .flatMap(listVersions)
      .map(({ value }) => value)
    return text === 'NIL' ? stored.length === 0 : text.split(' | ').every((value) => stored.includes(value))
  },
  replicas: (context, key, { isBad, reading: { count } }) =>
    isBad && count === 0 ? true : listHoldersOfNewest(context, key).length,
  liveReplicas(context) {
    const key = findLatestKey(context)
    return key in context.result.replicas ? countWhere(listHoldersOfNewest(context, key), context.isUp) : 0
  },
  overlap: ({ config: { w, r, n } }) => Math.max(0, w + r - n),
  guarantee: ({ config, result }, _, { isBad }) =>
    isBad
      ? config.scheme !== 'quorum' ||
        config.w + config.r <= config.n ||
        config.sloppy ||
        config.unreachable === 'answerLocal'
      : result.properties.SetsOverlap !== 'violated',
  nextRead(context, _, { isBad, demonstration }) {
    if (!isBad) return true
    return context.request(...demonstration.actions).judgement.get.fresh === false
  },
  spare(context, verb, { isBad, reading: { count = 0 } }) {
    if (verb === 'failover') return isBad || count < countWhere(context.config.nodes, context.isUp)
    const key = findLatestKey(context)
    const actions = prepareRequest(context, verb, key)
    const reachable = Object.keys(context.result.replicas[key] ?? {}).filter(
      (node) => context.isUp(node) && context.areConnected(node, actions[0].node),
    )
    const succeedsWithout = (victims) =>
      hasSucceeded(context.request(...victims.map((node) => ({ do: 'crash', node })), ...actions))
    const choices = reachable.map((_, start) =>
      [...reachable, ...reachable].slice(start, start + Math.min(count, reachable.length)),
    )
    return isBad ? !succeedsWithout([]) : [[], ...choices].every(succeedsWithout)
  },
  invariant: readInvariant,
}
