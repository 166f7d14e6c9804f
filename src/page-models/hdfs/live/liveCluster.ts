import { createArray } from '../../../engine/text/collections.ts'

export const LIVE_DATANODES = createArray(6, (i) => `w${i + 1}`)
export const rackOfLiveDatanode = (name: string) => `r${Math.floor(LIVE_DATANODES.indexOf(name) / 3) + 1}`
export const LIVE_BLOCK_mb = 64
export const LIVE_HDFS_CONFIG = {
  block_bytes: LIVE_BLOCK_mb * 1e6,
  heartbeat_s: 3,
  costs: { net_mb_s: 25 },
  forgets_locations: true,
  // The namenode chooses datanodes in this order. It alternates between the racks, so that the disks fill evenly.
  workers: ['w1', 'w4', 'w2', 'w5', 'w3', 'w6'].map((name) => ({ name, rack: rackOfLiveDatanode(name) })),
}
export const LIVE_COPY_s = LIVE_BLOCK_mb / LIVE_HDFS_CONFIG.costs.net_mb_s
/** A failed datanode stays down for longer than the initial timeout, and returns before the next round. */
export const LIVE_DOWNTIME_s = { restart: 18, diskFailure: 60 }

/** The choices that are fixed when a cluster is built. */
export interface LiveHdfsDesign {
  readonly racks: number
  readonly standby: 'off' | 'on'
}

interface LiveHdfsBlock {
  readonly id: string
  /** The datanodes that have the block on disk. */
  readonly holders: readonly string[]
  /** The copies that are in flight, or that arrived too recently for the user to have seen them. */
  readonly copies: readonly LiveHdfsCopy[]
  readonly isLost: boolean
  /** Whether the client wrote the block anew at the start of this round, because it was lost. */
  readonly isRewritten: boolean
  /** The datanodes whose failures destroyed a replica, until they return with new disks. */
  readonly lostOn: readonly string[]
}

export interface LiveHdfsCopy {
  readonly from: string
  readonly to: string
  /** Whether the copy replaces a replica on a datanode that is only restarting. */
  readonly isWasted: boolean
}

export interface LiveHdfsDatanode {
  readonly name: string
  readonly rack: string
  /** A restarting datanode keeps its disk. A failed datanode returns with a new, empty disk. */
  readonly status: 'up' | 'restarting' | 'failed' | 'new'
  /** The time for which the namenode has missed the datanode, or 0. */
  readonly silent_s: number
  /** The time until a datanode that is down returns, or 0. */
  readonly returnsIn_s: number
  readonly isMarkedDead: boolean
  /** Whether the new disk came before the timeout expired, so that only a block report reveals the loss. */
  readonly isBackEarly: boolean
}

export interface LiveHdfsFigureState {
  /** A namenode that has restarted is in safe mode until the block reports have arrived. */
  readonly namenode: 'up' | 'down' | 'safeMode'
  /** The number of wasted copies since the cluster started. */
  readonly wastedCount: number
  readonly blocks: readonly LiveHdfsBlock[]
  readonly datanodes: readonly LiveHdfsDatanode[]
}
