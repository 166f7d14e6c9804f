import {
  holdsUnless,
  type PropertyVerdict,
  undecidedVerdict,
  VERDICT_HOLDS,
  vacuousVerdict,
} from '../../../engine/explore/property.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { Described, MapReduceMessage } from '../messages.ts'
import { dataIn } from '../settings.ts'
import { type MapReduceState, NAMENODE } from '../state.ts'
import { toText } from '../text.ts'
import type { Cluster } from '../world.ts'
import { isMaintenancePending, needsMaintenance } from './onDemand.ts'
import { isMadeOf, type Piece } from './pieces.ts'
import type { BlockInfo, BlockPart } from './state.ts'
import { isMaintaining } from './upkeep.ts'
import { recordOf, textOf } from './user.ts'
import { fileLengthsOf } from './writeOutcomes.ts'

interface Lacking {
  /**
   * The workers that were down when the entry was computed. The result depends on nothing else, because disks never
   * lose data.
   */
  readonly down: string
  readonly where: readonly string[]
}

const lacking = new WeakMap<readonly BlockInfo[], Lacking>()

/** Returns the blocks of complete files that have too few live replicas. */
function underReplicated({ namenode, workers }: Cluster): readonly string[] {
  const isDown = new Set(workers.flatMap(({ name, isUp }) => (isUp ? [] : [name])))
  const down = [...isDown].join(' ')
  const wanted = Math.min(namenode.replication, workers.length)
  return Object.values(namenode.files).flatMap((blocks) => {
    const known = lacking.get(blocks)
    if (known?.down === down) return known.where
    const where = blocks.flatMap(({ id, replicas }) =>
      replicas.filter((name) => !isDown.has(name)).length < wanted ? [id] : [],
    )
    lacking.set(blocks, { down, where })
    return where
  })
}

function isRepairComing(world: World<MapReduceState>, cluster: Cluster): boolean {
  if (isMaintaining(cluster.namenode)) return isMaintenancePending(world, cluster)
  return cluster.workers.some(({ isUp }) => !isUp) && needsMaintenance(world, cluster)
}

/** Checks that every block is fully replicated. The verdict is undecided while re-replication is pending. */
export function replicated(world: World<MapReduceState>, cluster: Cluster): PropertyVerdict {
  if (Object.keys(cluster.namenode.files).length === 0) return vacuousVerdict('no complete file yet')
  const where = underReplicated(cluster)
  if (where.length > 0 && isRepairComing(world, cluster)) {
    return { ...undecidedVerdict('awaiting re-replication'), where }
  }
  return holdsUnless(where)
}

/** Whether a message with file data is in flight to or from the namenode. */
export function isDataAtNamenode(world: World<MapReduceState>): boolean {
  return world.messagesInFlight(NAMENODE).some((message) => dataIn(message as MapReduceMessage) > 0)
}

const sound = new WeakMap<object, boolean>()

/**
 * Returns the files for which a user's read returned something other than the written data. Results never change, so
 * each read is checked only once.
 */
export function misread(world: World<MapReduceState>, cluster: Cluster): readonly string[] {
  const { client, workers } = cluster
  // Return early if there are no reads, because a job has thousands of other operations.
  const users = [client, ...workers.map(({ state }) => state)]
  if (users.every(({ reads }) => reads === undefined || Object.keys(reads).length === 0)) return []
  return world.operations.flatMap((read) => {
    const asked = read.description as Described
    const { text } = (read.result ?? {}) as { text?: string }
    if (asked.do !== 'read' || text === undefined) return []
    const isRight = sound.get(read.result as object) ?? isWhatWasWritten(read, text, world, cluster)
    sound.set(read.result as object, isRight)
    return isRight ? [] : [asked.file]
  })
}

function isWhatWasWritten(
  read: UserOperation,
  text: string,
  { operations }: World<MapReduceState>,
  { client: { input }, namenode }: Cluster,
): boolean {
  const { file, offset, length } = read.description as Described & { do: 'read' }
  const about = operations.flatMap((operation) => {
    const asked = operation.description as Described
    return 'file' in asked && asked.file === file ? [{ operation, asked }] : []
  })
  const written = [
    ...input.flatMap(({ name, data }) => (name === file ? [data] : [])),
    ...about.flatMap(({ operation, asked }) => {
      if (asked.do !== 'write') return []
      return fileLengthsOf(operation, asked.bytes, namenode).map((bytes) => textOf(file, bytes))
    }),
  ]
  // A job's output files are checked by comparing them with the sequential result instead.
  if (written.length === 0) return true
  const wasDeleted = about.some(({ asked }) => asked.do === 'delete')
  const records = about.flatMap(({ operation, asked }): Piece[] => {
    if (asked.do !== 'append') return []
    const { offset = null } = (operation.result ?? {}) as { offset?: number }
    const isBefore = !wasDeleted && (operation.returned_us ?? Number.POSITIVE_INFINITY) <= read.invoked_us
    return [{ text: recordOf(operation.id, asked.bytes), at: isBefore ? offset : null }]
  })
  return written.some((all) => {
    const start = toText(all.slice(offset, offset + length))
    if (Object(read.result).being_written === true) return start.startsWith(text)
    if (records.length === 0) return text === start
    return text.startsWith(start) && isMadeOf(text.slice(start.length), offset + start.length, offset + length, records)
  })
}

const places = new WeakMap<readonly BlockPart[], ReadonlySet<string>>()

/**
 * Returns the positions of the records in a block, as "RECORD at OFFSET" strings. The result is cached, because the
 * list is never modified in place.
 */
function placesIn(parts: readonly BlockPart[]): ReadonlySet<string> {
  const known = places.get(parts)
  if (known !== undefined) return known
  const found = new Set(parts.map(({ record, from }) => `${record} at ${from}`))
  places.set(parts, found)
  return found
}

/** Checks that every acknowledged append is at the same offset on every replica. */
export function notAppended({ operations }: World<MapReduceState>, { namenode, workers }: Cluster): PropertyVerdict {
  if (namenode.leases === undefined) return VERDICT_HOLDS
  const disks = new Map(workers.map(({ name, state }) => [name, state.blocks]))
  const infos = new Map(Object.values(namenode.files).flatMap((blocks) => blocks.map((info) => [info.id, info])))
  const lost = operations.flatMap(({ id, description, result }) => {
    const { block, from } = (result ?? {}) as { block?: string; from?: number }
    // Skip the blocks of deleted files.
    const info = infos.get(block ?? '')
    if ((description as Described).do !== 'append' || info === undefined) return []
    const has = (datanode: string) => placesIn(disks.get(datanode)?.[info.id]?.parts ?? []).has(`${id} at ${from}`)
    return info.replicas.every(has) ? [] : [info.id]
  })
  return holdsUnless([...new Set(lost)])
}
