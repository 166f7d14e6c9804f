import type { Address } from '../../../../engine/kernel/role.ts'
import type { World } from '../../../../engine/kernel/world.ts'
import type { Frame } from '../../../../engine/record/frame.ts'
import type { MapReduceConfig } from '../../../../protocols/mapreduce/config.ts'
import type { BlockId, NamenodeState, UnderReplicatedBlock } from '../../../../protocols/mapreduce/hdfs/state.ts'
import type { MapAttempt, MapReduceState, ReduceAttempt } from '../../../../protocols/mapreduce/state.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../../../../protocols/mapreduce/world.ts'
import { type FrameFocus, frameFocus } from '../../../../scene/focus.ts'
import { hasEnded } from '../../picture/attempts.ts'
import { blockInEvent } from './event.ts'
import { lastUse, type Use } from './use.ts'

/**
 * The location of a replica as the namenode sees it. The replica is on a live datanode, on a datanode that is marked
 * dead, or in transfer.
 */
export interface CopyPlace {
  readonly datanode: string
  readonly status: 'live' | 'dead' | 'coming'
}

export interface BlockPicture {
  readonly id: BlockId
  readonly file: string
  readonly index: number
  /** The size of the block. Undefined while its file is being written. */
  readonly bytes: number | undefined
  readonly locations: readonly CopyPlace[]
}

export interface FilePicture {
  readonly name: string
  /**
   * Whether the file is being written. The namenode has then only allocated its blocks, so their locations are taken
   * from the disks.
   */
  readonly isOpen: boolean
  /** The user who holds the lease on an open file. */
  readonly leaseHolder?: Address | undefined
  readonly blocks: readonly BlockPicture[]
}

/**
 * A block on a datanode's disk. `coming` means in transfer to this disk, `garbage` means that the namenode no longer
 * lists the replica, and `lost` means that the datanode is down.
 */
export interface DiskBlock {
  readonly id: BlockId
  readonly status: 'stored' | 'coming' | 'garbage' | 'lost'
}

export interface DatanodePicture {
  readonly name: string
  readonly rack: string
  readonly isUp: boolean
  /** Whether the namenode has marked this datanode dead. */
  readonly isMarkedDead: boolean
  /** The number of heartbeats that the namenode has missed. */
  readonly missed: number
  readonly silent_s: number
  readonly blocks: readonly DiskBlock[]
  /** The bytes in use, and the capacity of the disk in bytes if it is limited. */
  readonly used: number
  readonly disk: number | undefined
  /** The number of additional blocks that fit on the disk. Undefined if the capacity is unlimited. */
  readonly freeBlocks: number | undefined
  /** The tasks that the machine's tasktracker is running, such as "map 0". */
  readonly tasks: readonly string[]
}

export interface RackPicture {
  readonly name: string
  readonly datanodes: readonly DatanodePicture[]
}

type Sizes = Pick<MapReduceConfig, 'heartbeat_s' | 'block_bytes'>

/** The state of HDFS for one frame: the namenode's metadata and the contents of the disks. */
export interface HdfsPicture {
  /** The replication factor, limited to the number of datanodes. */
  readonly targetReplicas: number
  readonly blockBytes: number
  readonly files: readonly FilePicture[]
  readonly lacking: readonly UnderReplicatedBlock[]
  readonly racks: readonly RackPicture[]
  /** The current or most recent file system request. */
  readonly lastRequest: Use | undefined
  /** The block that the current event concerns. */
  readonly block: BlockId | undefined
  /** The nodes that take part in the event. */
  readonly active: ReadonlySet<Address>
}

export function hdfsPictureOf(
  frame: Frame<unknown>,
  config: Sizes,
  focus: FrameFocus = frameFocus(frame),
): HdfsPicture {
  const cluster = mapReduceClusterOf(frame as World<MapReduceState>)
  const { namenode } = cluster
  const coming = copiesComing(cluster)
  const racks = new Map<string, DatanodePicture[]>()
  for (const worker of cluster.workers) {
    const { rack } = worker.state
    const datanode = datanodeOf(worker, namenode, coming, config)
    racks.set(rack, [...(racks.get(rack) ?? []), datanode])
  }
  return {
    targetReplicas: Math.min(namenode.replication, cluster.workers.length),
    blockBytes: config.block_bytes,
    files: filesOf(cluster, coming),
    lacking: namenode.lacking ?? [],
    racks: [...racks].map(([name, datanodes]) => ({ name, datanodes })),
    lastRequest: lastUse(cluster, frame.operations),
    block: blockInEvent(frame, focus),
    active: new Set(focus.nodes),
  }
}

type Coming = ReadonlyMap<BlockId, readonly string[]>

/**
 * Returns the datanodes that each block is being transferred to, by order of the namenode or in a writer's pipeline.
 */
function copiesComing({ namenode, client, workers }: MapReduceCluster): Coming {
  const coming = new Map<BlockId, readonly string[]>()
  for (const { block, copy } of namenode.lacking ?? []) if (copy !== null) coming.set(block, [copy.to])
  for (const { block, phase, to } of namenode.balancing?.moves ?? []) if (phase === 'copying') coming.set(block, [to])
  for (const user of [client, ...workers.map(({ state }) => state)]) {
    for (const { phase, block, pipeline } of Object.values(user.writes ?? {})) {
      if (phase === 'send' && block !== null) coming.set(block, pipeline)
    }
  }
  return coming
}

function filesOf({ namenode, workers }: MapReduceCluster, coming: Coming): FilePicture[] {
  const standingOf = (datanode: string) => (namenode.datanodes[datanode]?.alive ? 'live' : 'dead')
  const disks = new Map(workers.map(({ name, state }) => [name, state.blocks]))
  const files = Object.entries(namenode.files).map(
    ([name, blocks]): FilePicture => ({
      name,
      isOpen: false,
      blocks: blocks.map(({ id, bytes, replicas }, index) => ({
        id,
        file: name,
        index,
        // An append makes a block longer without notifying the namenode, so check the disks too.
        bytes: Math.max(bytes, ...replicas.map((name) => disks.get(name)?.[id]?.data.length ?? 0)),
        locations: [
          ...replicas.map((datanode): CopyPlace => ({ datanode, status: standingOf(datanode) })),
          ...(coming.get(id) ?? []).flatMap((datanode): CopyPlace[] =>
            replicas.includes(datanode) ? [] : [{ datanode, status: 'coming' }],
          ),
        ],
      })),
    }),
  )
  const open = Object.values(namenode.open).map(
    ({ file, blocks, lease }): FilePicture => ({
      name: file,
      isOpen: true,
      leaseHolder: lease?.holder,
      blocks: blocks.map((id, index) => ({
        id,
        file,
        index,
        bytes: undefined,
        locations: workers.flatMap(({ name, state }): CopyPlace[] => {
          if (state.blocks[id] !== undefined) return [{ datanode: name, status: standingOf(name) }]
          return coming.get(id)?.includes(name) ? [{ datanode: name, status: 'coming' }] : []
        }),
      })),
    }),
  )
  return [...files, ...open]
}

function running(kind: string, attempts: Readonly<Record<string, MapAttempt | ReduceAttempt>>): string[] {
  return Object.values(attempts).flatMap((attempt) => (hasEnded(attempt) ? [] : `${kind} ${attempt.task}`))
}

function datanodeOf(
  { name, isUp, state }: MapReduceCluster['workers'][number],
  namenode: NamenodeState,
  coming: Coming,
  { heartbeat_s, block_bytes }: Sizes,
): DatanodePicture {
  const tracked = namenode.datanodes[name]
  const open = new Set(Object.values(namenode.open).flatMap(({ blocks }) => blocks))
  const counted = new Set(
    Object.values(namenode.files).flatMap((blocks) =>
      blocks.flatMap(({ id, replicas }) => (replicas.includes(name) ? [id] : [])),
    ),
  )
  const isCounted = (id: BlockId) => counted.has(id) || open.has(id) || coming.get(id)?.includes(name)
  const stored = Object.keys(state.blocks).map(
    (id): DiskBlock => ({
      id,
      status: !isUp ? 'lost' : isCounted(id) ? 'stored' : 'garbage',
    }),
  )
  const arriving = [...coming].flatMap(([id, to]): DiskBlock[] =>
    to.includes(name) && state.blocks[id] === undefined ? [{ id, status: 'coming' }] : [],
  )
  // A datanode that is late by less than one heartbeat interval does not count as silent yet.
  const missed = Math.max(0, namenode.tick - (tracked?.heard ?? 0) - 1)
  const used = Object.values(state.blocks).reduce((sum, { data }) => sum + data.length, 0)
  const disk = tracked?.disk
  return {
    name,
    rack: state.rack,
    isUp,
    isMarkedDead: tracked?.alive === false,
    missed,
    silent_s: missed * heartbeat_s,
    blocks: [...stored, ...arriving],
    used,
    disk,
    freeBlocks: disk === undefined ? undefined : Math.floor((disk - used) / block_bytes) - arriving.length,
    tasks: isUp ? [...running('map', state.maps), ...running('reduce', state.reduces)] : [],
  }
}
