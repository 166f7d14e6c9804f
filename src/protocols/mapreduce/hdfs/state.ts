import type { Address, OperationId, TimerId } from '../../../engine/kernel/role.ts'
import type { HdfsFailure } from './failures.ts'

/** Names a block: `blk_1`, `blk_2`, … in the order in which the namenode gave them out. */
export type BlockId = string

/** What the namenode keeps: names, blocks and places, never data (GFS, SOSP 2003, section 2.6). */
export interface NamenodeState {
  role: 'namenode'
  /** How many datanodes are to store each block. */
  readonly replication: number
  /** The blocks of each file that is complete, in order. */
  files: Record<string, readonly BlockInfo[]>
  /** Files that are being written, by writer: a user's `write 1`, a job's `client`, or the attempt of a reduce. */
  open: Record<string, OpenFile>
  datanodes: Record<string, TrackedDatanode>
  /** Its clock, in steps of `heartbeat_s`. It runs while heartbeats come. */
  tick: number
  ticking: boolean
  /** Number of the next block. */
  nextBlock: number
  /** Whose turn it is to hold the first replica of a block. */
  nextDatanode: number
  /** Blocks that lack copies, in the order in which they are copied. Absent until maintenance has started. */
  lacking?: Lacking[]
  /** Whether maintenance was started on demand, in a scenario with a job. */
  isOnDemand?: true
  /** Write leases that ended before their files were complete, by writer. Absent until there is one. */
  revokedLeases?: Record<string, RevokedLease>
  /** Who orders the appends to a block, as long as its lease runs. Absent until a user appends. */
  leases?: Record<BlockId, Lease>
  /** The last run of the balancer. Absent until a user asks for one. */
  balancing?: Balancing
}

/** The namenode's promise that for a while nobody else orders the appends to a block (GFS, section 3.1). */
export interface Lease {
  /** The datanode that has it: the primary. */
  readonly primary: string
  /** The tick after which the namenode may give it to another datanode. */
  readonly until: number
  /** Stamp of the block when it was granted; 0 while nobody has asked for it. */
  readonly stamp: number
  /** Whether nobody else ever had it, so that the block begins with it. */
  readonly isFirst?: true
}

/** The balancer moves blocks until each datanode's disk is about as full as the cluster's (Hadoop's `Balancer`). */
export interface Balancing {
  readonly operation: OperationId
  phase: 'running' | 'done'
  /** Rounds so far, and how many of the last ones moved nothing. */
  round: number
  idle: number
  /** The moves of all rounds, in the order in which they were decided. */
  moves: Move[]
  /** Null while the balancer runs. */
  outcome: BalancerOutcome | null
}

/** The reason why the balancer ended. `meanUse` is the used fraction of all live disks. */
export type BalancerOutcome =
  | { readonly kind: 'balanced' | 'alreadyBalanced'; readonly meanUse: number }
  | { readonly kind: 'noMovableBlock' }
  | { readonly kind: 'noProgress'; readonly rounds: number }
  | { readonly kind: 'crashed'; readonly node: Address }

/** The placement rule that chose a datanode. `fallback`: no datanode with free space satisfied the rule. */
export type PlacementReason =
  | { readonly kind: 'writer' | 'roundRobin' | 'otherRack' | 'fewestReplicas' | 'fallback' }
  | { readonly kind: 'sameRack'; readonly node: Address }

/** The rule that chose a surplus replica for deletion. */
export type SurplusReason = 'overdue' | 'leastFreeSpace' | 'tie'

/** A block that goes from one datanode to another: it is copied first, then the source deletes its replica. */
export interface Move {
  readonly block: BlockId
  readonly file: string
  readonly index: number
  readonly bytes: number
  readonly from: string
  readonly to: string
  /** The used fractions of the disks when the move was planned. */
  readonly reason: {
    readonly sourceUse: number
    readonly targetUse: number
    readonly meanUse: number
    readonly isSameRack: boolean
  }
  readonly round: number
  /** `waiting`: its datanodes are busy with other moves. */
  phase: 'waiting' | 'copying' | 'done' | 'failed'
  /** The tick at which it was ordered. */
  tick: number
}

/** A block with fewer live copies than wanted. */
export interface Lacking {
  readonly block: BlockId
  readonly file: string
  readonly index: number
  readonly live: number
  readonly wanted: number
  /** Which queue of HDFS it is in: 0 goes first (one copy left), 4 cannot be copied (none left). */
  readonly queue: number
  /** The copy that is being made; null while it waits. */
  readonly copy: {
    readonly from: string
    readonly to: string
    readonly reason: PlacementReason
    readonly tick: number
  } | null
}

export interface BlockInfo {
  readonly id: BlockId
  readonly bytes: number
  /** Datanodes that store it, dead ones included: a datanode that comes back still has it. */
  readonly replicas: readonly string[]
  /** Counts its leases and the replicas that it lost meanwhile; a replica with an older stamp is stale. Absent without appends. */
  readonly stamp?: number
}

export interface OpenFile {
  readonly file: string
  /** Blocks given out so far, by index. */
  blocks: BlockId[]
  /** The tick at which the writer is presumed dead. Absent for the temporary files of the MapReduce lab's job. */
  until?: number
  /** Absent for a job's temporary files, which readers cannot see. */
  lease?: WriteLease
}

/** A user's exclusive right to write a file. Each block request renews it. */
export interface WriteLease {
  readonly holder: Address
  /** By block index: the datanodes of the block's pipelines, and the datanodes that have reported the block. */
  blocks: { readonly bytes: number; readonly targets: readonly string[]; reportedBy: string[] }[]
}

/** `bytes` is the length at which the namenode closed the file. */
export type RevokedLease = { readonly cause: 'expired'; readonly bytes: number } | { readonly cause: 'deleted' }

export interface TrackedDatanode {
  readonly rack: string
  /** Bytes that fit on its disk; absent where everything does. */
  readonly disk?: number
  alive: boolean
  /** The tick at which its last heartbeat came. */
  heard: number
}

/** A block on a datanode's disk. */
export interface StoredBlock {
  readonly file: string
  readonly index: number
  /** Bytes, one character each. */
  readonly data: string
  /** What was appended, from the first record to the end of the data; what is before them was written. Absent without appends. */
  readonly parts?: readonly BlockPart[]
  readonly stamp?: number
}

/** Bytes of a block that hold a record, or padding. */
export interface BlockPart {
  /** Where they begin within the block. */
  readonly from: number
  readonly bytes: number
  /** The operation that appended the record: twice the same is a duplicate. Null is padding. */
  readonly record: OperationId | null
}

/** What a datanode keeps for appends. The fields are absent until there are some; a crash loses them. */
export interface Appending {
  /** Records that were pushed to it and are on no disk yet, by writer. */
  buffers?: Record<string, string>
  /** The blocks whose primary it is. */
  primaryOf?: Record<BlockId, Primary>
  /** Records that it appends as their primary, by writer, until every replica has them. */
  ordered?: Record<string, Ordered>
}

/** A primary's lease, from the moment when it asked for it. */
export interface Primary {
  /** Goes off when the lease ends. */
  readonly timer: TimerId
  /** Null until the namenode has granted it. */
  stamp: number | null
  /** The other datanodes that have the block. */
  secondaries: string[]
  /** Bytes that the block had when the lease began. */
  base: number
}

/** A record that a primary was asked to append. */
export interface Ordered {
  readonly writer: string
  readonly user: Address
  readonly record: OperationId
  readonly block: BlockId
  /** Where the record goes; null while the primary waits for its lease. */
  offset: number | null
  /** Whether it did not fit, so that the block was padded. */
  isFull: boolean
  /** Who has not answered yet. */
  waitsFor: string[]
  timer: TimerId | null
}

/** A block that a datanode forwarded, and whose acknowledgement it waits for. */
export interface Relay {
  readonly writer: string
  /** The writer's address, then the datanodes of the pipeline. */
  readonly route: readonly Address[]
  /** Where this datanode stands in the route. */
  readonly at: number
  readonly timer: TimerId
}

/** Who uses the file system: the client, or a worker. The fields are absent until a user asks for something. */
export interface User {
  /** What users read, by reader: `read 1`, `read 2`, … */
  reads?: Record<string, FileRead>
  /** What users write, by writer: `write 1`, … */
  writes?: Record<string, FileWrite>
  /** What users delete, by operation, until the namenode has answered. */
  deletes?: Record<string, Deletion>
  /** What users append, by writer: `append 1`, … */
  appends?: Record<string, FileAppend>
}

/** A record that a node appends to a file, at least once (GFS, section 3.3). */
export interface FileAppend {
  readonly writer: string
  readonly file: string
  /** Its operation. */
  readonly record: OperationId
  readonly data: string
  /** Asks for the primary, pushes the data to every replica, has the primary append it; `wait`: for the end of a dead primary's lease. */
  phase: 'locate' | 'push' | 'append' | 'wait' | 'done' | 'failed'
  /** The block that is appended to: the file's last one, as the namenode says. */
  block: BlockId | null
  index: number
  stamp: number
  /** Whether the record did not fit into that block, so that it goes to the next one. */
  isFull: boolean
  /** The datanodes that have the block, the primary first. */
  replicas: string[]
  /** Those that have the data. */
  pushed: string[]
  /** Where the record is, within its block and in the file; null until that is known. */
  from: number | null
  offset: number | null
  /** The one that did not do its part last time. */
  failed: string | null
  tries: number
  timer: TimerId | null
  /** Why it failed. */
  why: HdfsFailure | null
}

export interface Deletion {
  readonly file: string
  tries: number
  timer: TimerId
}

/** A file that a node writes block by block. */
export interface FileWrite {
  readonly writer: string
  readonly file: string
  readonly data: string
  /** Asks for a block, sends its data along the pipeline, and last says that the file is complete. */
  phase: 'allocate' | 'send' | 'complete' | 'done' | 'failed'
  /** Index of the block that is being written. */
  index: number
  block: BlockId | null
  pipeline: string[]
  /** Datanodes that did not answer. */
  excluded: string[]
  /** Blocks that are stored. */
  stored: BlockInfo[]
  tries: number
  timer: TimerId | null
  /** Why it failed. */
  why: HdfsFailure | null
}

/** A range of a file that a node reads block by block. */
export interface FileRead {
  /** The attempt or the user's request that reads. */
  readonly reader: string
  readonly file: string
  /** The first byte that is wanted. */
  readonly from: number
  /** The byte after the last one that is wanted; a map moves it on to finish its last record. */
  to: number
  /** Bytes that have come, from `from` on. */
  data: string
  /** Asks the namenode where a block is, asks a datanode for its bytes. */
  phase: 'locate' | 'fetch' | 'done' | 'failed'
  /** Index of the block that is being read, and its name once that is known. */
  index: number
  block: BlockId | null
  blockBytes: number
  /** Datanodes that hold the block and have not failed to answer; the first is asked. */
  locations: string[]
  /** Whether the read stopped at the last acknowledged block of a file that is still being written. */
  isPartial?: true
  tries: number
  timer: TimerId | null
  /** Why it failed. */
  why: HdfsFailure | null
}
