import { acknowledgedBlocks } from '../../../src/protocols/hdfs/namenode/writeLeases.ts'
import { countWhere, readInvariant } from './context.ts'

const workersOf = ({ end }) => end.addresses.filter((node) => end.state(node).role === 'worker')

/** The result lists only closed files, but the acknowledged blocks of an open file can be read too. */
const storedBlocksOf = ({ result, end }) => [
  ...result.blocks,
  ...Object.values(end.state('namenode').open).flatMap((open) => {
    const { file, lease } = Object(open)
    return lease ? acknowledgedBlocks(Object(open)).map((block, index) => ({ ...block, file, index })) : []
  }),
]

/** Returns the blocks, each with the datanodes that are up and can reach the namenode. */
const listBlocks = (context) =>
  storedBlocksOf(context).map((block) => ({
    ...block,
    live: block.replicas.filter((node) => context.isUp(node) && context.areConnected(node, 'namenode')),
  }))

function isUnreadable(context, { file, index }) {
  const earlier = storedBlocksOf(context).filter((block) => block.file === file && block.index < index)
  const offset = earlier.reduce((sum, { bytes }) => sum + bytes, 0)
  return ['client', ...workersOf(context)].every(
    (client) => context.request({ do: 'read', client, file, offset, length: 1 })?.result?.bytes !== 1,
  )
}

function readRequest(context, action, { isBad, reading: { text } }) {
  const { operation } = context.recordOf(action) ?? {}
  if (!operation) return 'Never starts'
  const hasSucceeded = operation.result !== undefined && !operation.result.why
  const size = operation.description.do === 'read' && operation.result?.bytes
  return hasSucceeded === !isBad && (!hasSucceeded || size === false || size > 1000 || text.includes(` ${size} byte`))
}

const readDuration = (context, action) => context.durationOf(action)
const listDeliveries = ({ recording }, kind) =>
  recording.messages.filter(
    ({ message, lost, endStep, copyOf }) => message.kind === kind && !lost && endStep < Infinity && !copyOf,
  )
const outputOf = (context) => listBlocks(context).filter(({ file }) => file.startsWith('part-r-'))

export const HDFS_READERS = {
  read: readRequest,
  write: readRequest,
  append: readRequest,
  delete: readRequest,
  readTime: readDuration,
  writeTime: readDuration,
  appendTime: readDuration,
  deleteTime: readDuration,
  unavailableBlocks: (context) =>
    countWhere(storedBlocksOf(context), (block) => block.bytes > 0 && isUnreadable(context, block)),
  blocks: (context) => storedBlocksOf(context).length,
  underReplicated: (context) => countWhere(listBlocks(context), ({ live }) => live.length < context.config.replication),
  fewestReplicas: (context) =>
    storedBlocksOf(context).length > 0 ? Math.min(...listBlocks(context).map(({ live }) => live.length)) : 'No blocks',
  replicas: (context, name) =>
    listBlocks(context).find(({ file, index }) => name === `${file} ${index + 1}`).live.length,
  blocksInOneRack: (context) =>
    countWhere(listBlocks(context), ({ live }) => new Set(live.map((node) => context.end.state(node).rack)).size === 1),
  namenode: ({ isUp, areConnected }) =>
    isUp('namenode') && (!isUp('client') || areConnected('client', 'namenode')) ? 'Reachable' : 'Unreachable',
  repairCopies: (context) => countWhere(listDeliveries(context, 'replica'), ({ message }) => !message.moves),
  surplusReplicas: (context, _, { reading: { count } }) =>
    count <= listDeliveries(context, 'discard').flatMap(({ message }) => message.blocks).length,
  repairTime({ recording }, _, { reading: { time_us } }) {
    const ends = recording.steps.filter(({ milestone }) => milestone?.kind === 'fullyReplicated')
    const orders = recording.messages.filter(({ message }) => message.kind === 'copy')
    const isOneRepair = (order, end) => end === ends.find(({ index }) => index >= order.sentStep)
    return orders.some((order) =>
      ends.some((end) => isOneRepair(order, end) && end.time_us - order.sentAt_us === time_us),
    )
  },
  outage({ recording }, _, { isBad }) {
    const isDown = (frame) =>
      Object.values(frame.state('namenode').files)
        .flat()
        .some((block) => Object(block).replicas.every((node) => frame.status(node) !== 'up'))
    const crashes = recording.steps.filter(({ kind }) => kind === 'crash' || kind === 'recover')
    const frames = [...crashes.flatMap(({ index }) => [index - 1, index]), recording.length].map((step) =>
      recording.frame(step),
    )
    return !isBad || frames.some(isDown)
  },
  duplicateRecords(context, _, { reading: { text } }) {
    const found = workersOf(context)
      .flatMap((node) => Object.entries(context.end.state(node).blocks))
      .flatMap(([id, block]) =>
        Array.from(
          (Object(block).data ?? '').matchAll(/rec \d+/g),
          (match) => `${match[0]}: ${id} ${Object(match).index}`,
        ),
      )
    const records = [...new Set(found)].map((one) => one.split(':')[0])
    return new Set(records).size < records.length === (text !== 'None')
  },
  blocksMoved: (context) =>
    countWhere(context.end.state('namenode').balancing?.moves ?? [], ({ phase }) => phase === 'done'),
  blocksMovedTo: (context, node, { reading: { count } }) =>
    count <= countWhere(listDeliveries(context, 'replica'), ({ message, to }) => message.moves && to === node),
  balancerTime: (context, _, { request }) => context.durationOf(request),
  invariant: readInvariant,
}

export const JOB_READERS = {
  job: ({ result }, _, { isBad, reading: { text } }) =>
    /output|Finishes/.test(text)
      ? result.makespan_us !== null
      : result.status !== 'done' && (isBad || text === 'Running'),
  jobTime: ({ result }, _, { reading }) =>
    reading.type === 'time'
      ? result.attempts.some(({ ended_us }) => Math.abs(ended_us - reading.time_us) < 50_000)
      : result.status !== 'done',
  mapTasksDone: ({ result }, _, { reading: { count } }) =>
    count <= new Set(result.attempts.flatMap(({ task, ended_us }) => (task[0] === 'm' && ended_us ? task : []))).size,
  pairsShuffled: ({ result }) => Object.values(result.grouped).flat().length,
  bytesShuffled: ({ result }) => result.counters.SHUFFLED_BYTES,
  outputFiles: ({ config }) => config.reducers,
  outputPairs: ({ result }) => Object.keys(result.grouped).length,
  emptyMapTasks: ({ end }) => countWhere(end.state('master').job.maps, ({ report }) => report?.inputRecords === 0),
  localReads: ({ result }, _, { reading: { count } }) =>
    count <= countWhere(result.attempts, ({ locality }) => locality === 'node'),
  wastedAttempts: ({ result }) => countWhere(result.attempts, ({ state }) => state !== 'done' && state !== 'running'),
  outputReadable: (context) =>
    new Set(
      outputOf(context)
        .filter((block) => block.bytes > 0 && isUnreadable(context, block))
        .map(({ file }) => file),
    ).size,
  outputReplicas: (context) => Math.min(...outputOf(context).map(({ replicas }) => countWhere(replicas, context.isUp))),
  clientNotified: ({ end }) => (end.state('client').phase === 'done' ? 'Yes' : 'No'),
  invariant: readInvariant,
}
