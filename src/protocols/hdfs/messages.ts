import type { Address, OperationId, TimerId } from '../../engine/kernel/role.ts'
import { formatTruncatedList } from '../mapreduce/text/phrases.ts'
import type { HdfsFailure } from './failures.ts'
import type { BlockId, BlockInfo, BlockSegment } from './state.ts'
import { formatBlockPositionInFile } from './text/blockOrdinal.ts'

/** The messages of HDFS. Messages that carry file data never pass through the namenode (H2). */
export type HdfsMessage =
  /** Writer to namenode: requests a new block, avoiding the `excluded` datanodes. Answered by `allocated`. */
  | {
      readonly kind: 'allocate'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly excluded: readonly string[]
      /** The size of the block, for a user's write. If omitted, as in a job, a full block is assumed. */
      readonly bytes?: number
    }
  | {
      readonly kind: 'allocated'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly pipeline: readonly string[]
    }
  /**
   * Namenode to user: refuses a request to add a block or complete a file, because the user does not hold the lease.
   */
  | { readonly kind: 'refused'; readonly writer: string; readonly why: HdfsFailure }
  /** A block that is sent down the write pipeline. `route` is the writer's address followed by the datanodes. */
  | {
      readonly kind: 'write'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly data: string
      readonly route: readonly Address[]
      /** The index of the receiver in `route`. */
      readonly at: number
    }
  /**
   * The acknowledgment that goes back up the pipeline. It lists the datanodes that stored the block, and any datanode
   * that timed out.
   */
  | {
      readonly kind: 'stored'
      readonly writer: string
      readonly block: BlockId
      readonly replicas: readonly string[]
      readonly failed: string | null
      readonly at: number
    }
  /** Writer to namenode: the file is complete. The first writer to complete a name wins. Answered by `completed`. */
  | {
      readonly kind: 'complete'
      readonly writer: string
      readonly file: string
      readonly blocks: readonly BlockInfo[]
    }
  /** `taken`: the user's file was discarded, because a file with that name already exists. */
  | {
      readonly kind: 'completed'
      readonly writer: string
      readonly file: string
      readonly taken?: true
      /** Set if the writer was silent for so long that its blocks were discarded. */
      readonly late?: true
    }
  /** User to namenode: delete a file. Answered by `deleted`. */
  | { readonly kind: 'delete'; readonly user: string; readonly file: string }
  | { readonly kind: 'deleted'; readonly user: string; readonly file: string }
  /** Reader to namenode: (file name, block id). Answered by `located`: (block id, block location). */
  | { readonly kind: 'locate'; readonly reader: string; readonly file: string; readonly index: number }
  /** `block` is null when the file has no such block; `locations` are the live datanodes that hold it. */
  | {
      readonly kind: 'located'
      readonly reader: string
      readonly index: number
      readonly block: BlockId | null
      /**
       * The size of the block. For a block with appends this is the maximum size, because only its datanodes know the
       * current length.
       */
      readonly bytes: number
      readonly locations: readonly string[]
      /** Whether the block has had appends. If so, a replica that is not in `locations` is stale. */
      readonly grows?: true
      /** Set if the file does not exist. */
      readonly gone?: true
      /** The file is still being written, so it may get more blocks. */
      readonly isOpen?: true
    }
  /** Reader to datanode: (block id, byte range `from` .. `to`). Answered by `data`. */
  | {
      readonly kind: 'read'
      readonly reader: string
      readonly block: BlockId
      readonly from: number
      readonly to: number
    }
  /** `data` is null when the datanode does not have the block. */
  | {
      readonly kind: 'data'
      readonly reader: string
      readonly block: BlockId
      readonly from: number
      readonly data: string | null
    }
  /** Datanode to namenode: a heartbeat. It includes a block report if block maintenance is active. */
  | {
      readonly kind: 'heartbeat'
      readonly blocks?: readonly BlockId[]
      readonly isBack?: true
      /** The current length and stamp of each block that has had appends. */
      readonly grown?: Readonly<Record<BlockId, { readonly bytes: number; readonly stamp: number }>>
    }
  /**
   * Namenode to datanode: send a replica of the block directly to another datanode. `moves` is set if the balancer
   * requested the transfer.
   */
  | {
      readonly kind: 'copy'
      readonly block: BlockId
      readonly to: string
      readonly stamp?: number
      readonly moves?: true
    }
  /** Datanode to datanode: the data of a new replica. */
  | {
      readonly kind: 'replica'
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly data: string
      readonly parts?: readonly BlockSegment[]
      readonly stamp?: number
      readonly moves?: true
    }
  /** Datanode to namenode: the new replica is stored. */
  | { readonly kind: 'received'; readonly block: BlockId; readonly stamp?: number }
  /** Namenode to datanode, in reply to a heartbeat: delete these garbage, stale or surplus replicas. */
  | {
      readonly kind: 'discard'
      readonly blocks: readonly BlockId[]
      /** The stamps of the blocks that have had appends. The datanode keeps a replica that has a newer stamp. */
      readonly stamps?: Readonly<Record<BlockId, number>>
    }
  | RecordAppendMessage

/** The messages of record append, following figure 2 of GFS (SOSP 2003). Only `push` carries data. */
type RecordAppendMessage =
  /**
   * User to namenode: requests the primary of the file's last block. `full` is the block into which the record did not
   * fit. `failed` is a datanode that failed an append while the block had this `stamp`. Answered by `primary`.
   */
  | {
      readonly kind: 'findPrimary'
      readonly writer: string
      readonly file: string
      readonly full: BlockId | null
      readonly failed: string | null
      readonly stamp: number
    }
  /**
   * `replicas` lists the datanodes that have the block, with the primary first. If it is empty, `wait_us` may give the
   * time until a retry.
   */
  | {
      readonly kind: 'primary'
      readonly writer: string
      readonly index: number
      readonly block: BlockId | null
      readonly stamp: number
      readonly replicas: readonly string[]
      readonly wait_us: number | null
      /** The user who is still writing the file. */
      readonly leaseHolder?: Address
    }
  /** A record that is forwarded along the chain of replicas. Each replica confirms to the user with `pushed`. */
  | {
      readonly kind: 'push'
      readonly writer: string
      readonly data: string
      readonly route: readonly Address[]
      /** The index of the receiver in `route`. */
      readonly at: number
    }
  | { readonly kind: 'pushed'; readonly writer: string; readonly datanode: string }
  /** User to primary: append the pushed record. Answered by `appended`. */
  | {
      readonly kind: 'append'
      readonly writer: string
      readonly record: OperationId
      readonly block: BlockId
      readonly stamp: number
    }
  /**
   * Datanode to namenode: requests the lease to act as the block's primary. `asked` is the timer that ends the lease.
   * It starts with the request, so the lease never lasts longer at the primary than at the namenode. Answered by
   * `lease`.
   */
  | {
      readonly kind: 'askLease'
      readonly block: BlockId
      readonly asked: TimerId
      /** The length of the sender's replica. */
      readonly bytes: number
    }
  | {
      readonly kind: 'lease'
      readonly block: BlockId
      readonly asked: TimerId
      readonly file: string
      readonly index: number
      readonly stamp: number
      /** Whether this is the first lease on a new block. */
      readonly isFirst: boolean
      readonly secondaries: readonly string[]
    }
  /**
   * Namenode to primary: return the lease so that the block can be re-replicated. Answered by `returned`, unless an
   * append is in progress.
   */
  | { readonly kind: 'revoke'; readonly block: BlockId }
  | { readonly kind: 'returned'; readonly block: BlockId; readonly stamp: number }
  /**
   * Primary to secondaries: write the record at this offset or, if `isFull`, pad from this offset to the end of the
   * block.
   */
  | {
      readonly kind: 'apply'
      readonly writer: string
      readonly record: OperationId
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly stamp: number
      readonly base: number
      readonly offset: number
      readonly isFull: boolean
    }
  | { readonly kind: 'applied'; readonly writer: string; readonly block: BlockId; readonly ok: boolean }
  /**
   * `offset` is relative to the block, or null if the append failed. `isFull` means that the record must go to the next
   * block.
   */
  | {
      readonly kind: 'appended'
      readonly writer: string
      readonly block: BlockId
      readonly offset: number | null
      readonly isFull: boolean
      readonly failed: string | null
    }

export type HdfsTimer =
  /** The namenode's periodic timer. */
  | { readonly kind: 'datanodeTick' }
  /** A writer's or a reader's request has timed out. */
  | { readonly kind: 'noWrite'; readonly writer: string }
  | { readonly kind: 'noRead'; readonly reader: string }
  /** The next datanode of a pipeline has not acknowledged. */
  | { readonly kind: 'noRelay'; readonly block: BlockId }
  /** A datanode's next heartbeat. */
  | { readonly kind: 'beat' }
  /** A user's delete request has timed out. */
  | { readonly kind: 'noDelete'; readonly user: string }
  /** A request of an append has timed out, or the wait for an old lease to expire is over. */
  | { readonly kind: 'noAppend'; readonly writer: string }
  /** A secondary has not acknowledged a record to its primary in time. */
  | { readonly kind: 'noApply'; readonly writer: string }
  | { readonly kind: 'leaseEnds'; readonly block: BlockId }

/** Returns the text that the message capsule of an HDFS message shows. */
export function hdfsMessageLabel(message: HdfsMessage): string {
  switch (message.kind) {
    case 'allocate':
      return `add ${formatBlockPositionInFile(message.index)} of ${message.file}`
    case 'allocated':
      return `pipeline ${message.pipeline.join(' → ') || 'empty'}`
    case 'refused':
      return 'refused'
    case 'write':
      return `${message.block}: ${message.data.length} B`
    case 'stored':
      return `ack ${message.block}`
    case 'complete':
      return `close ${message.file}`
    case 'completed':
      return 'closed'
    case 'locate':
      return `locate ${formatBlockPositionInFile(message.index)} of ${message.file}`
    case 'located':
      return message.block === null
        ? 'no such block'
        : `${message.block} on ${message.locations.join(', ') || 'no live datanode'}`
    case 'read':
      return `read ${message.block}, bytes ${message.from}–${message.to - 1}`
    case 'data':
      return message.data === null ? 'no data' : `${message.data.length} B`
    case 'heartbeat':
      return 'heartbeat'
    case 'delete':
      return `delete ${message.file}`
    case 'deleted':
      return 'deleted'
    case 'copy':
      return `copy ${message.block} to ${message.to}`
    case 'replica':
      return `replica of ${message.block}`
    case 'received':
      return `${message.block} received`
    case 'discard':
      return `delete ${formatTruncatedList(message.blocks)}`
    case 'findPrimary':
      return `find primary of ${message.file}`
    case 'primary':
      return message.replicas.length === 0 ? 'no primary' : `${message.block}, primary ${message.replicas[0]}`
    case 'push':
      return `record: ${message.data.length} B`
    case 'pushed':
      return 'buffered'
    case 'append':
      return `append to ${message.block}`
    case 'askLease':
      return `request lease on ${message.block}`
    case 'lease':
      return `grant lease on ${message.block}`
    case 'revoke':
      return `revoke lease on ${message.block}`
    case 'returned':
      return `return lease on ${message.block}`
    case 'apply':
      return `${message.isFull ? 'pad from' : 'write at'} offset ${message.offset}`
    case 'applied':
      return message.ok ? 'written' : 'write failed'
    case 'appended':
      if (message.isFull) return `${message.block} is full`
      return message.offset === null ? 'append failed' : `appended at offset ${message.offset}`
  }
}
