import type { Address, OperationId, TimerId } from '../../engine/kernel/role.ts'
import { formatTruncatedList } from '../mapreduce/text/phrases.ts'
import type { HdfsFailure } from './failures.ts'
import { type FileData, formatDataSizeLabel } from './fileData.ts'
import type { BlockId, BlockInfo, BlockSegment } from './state.ts'
import { formatBlockPositionInFile } from './text/blockOrdinal.ts'

/**
 * The messages of HDFS. Messages that carry file data never pass through the namenode (claim H2 in docs/lectures.md).
 */
export type HdfsMessage =
  /** Writer to namenode: requests a new block, avoiding the `excluded` datanodes. Answered by `allocated`. */
  | {
      readonly kind: 'allocate'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly excluded: readonly string[]
      /**
       * The size of the block. Only a user's write sets it. A job omits it, and the namenode then assumes a full block.
       */
      readonly bytes?: number
      /** Set for a file without contents. Such a file can fill a disk before it is complete. */
      readonly isLarge?: true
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
      readonly data: FileData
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
  | { readonly kind: 'complete'; readonly writer: string; readonly file: string; readonly blocks: readonly BlockInfo[] }
  /** `taken` is set if another file already has this name. The namenode has then discarded the user's file. */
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
       * The size of the block. If records were appended to the block, only its datanodes know its current length. The
       * namenode then sends the maximum block size instead.
       */
      readonly bytes: number
      readonly locations: readonly string[]
      /**
       * Set if records were appended to the block. A replica on a datanode that is not in `locations` may then lack
       * some records.
       */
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
      readonly data: FileData | null
    }
  /**
   * Datanode to namenode: a heartbeat. `blocks` is the block report, which lists the blocks on the datanode's disk. It
   * is omitted until the namenode starts to monitor replicas.
   */
  | {
      readonly kind: 'heartbeat'
      readonly blocks?: readonly BlockId[]
      readonly isBack?: true
      /** Set if the datanode omits the block report, because it stores part of a file with very many blocks. */
      readonly skipsReport?: true
      /** The current length and stamp (version number) of each block to which records were appended. */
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
      readonly data: FileData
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
      /**
       * The stamps (version numbers) of the blocks to which records were appended. If the datanode's replica has a
       * newer stamp, the datanode does not delete it.
       */
      readonly stamps?: Readonly<Record<BlockId, number>>
    }
  | RecordAppendMessage

export type HdfsMessageOf<Kind extends HdfsMessage['kind']> = Extract<HdfsMessage, { kind: Kind }>

/** The messages of record append, following figure 2 of GFS (SOSP 2003). Only `push` carries data. */
type RecordAppendMessage =
  /**
   * User to namenode: asks which datanode is the primary of the file's last block. Answered by `primary`.
   *
   * A retry gives its reason: the record did not fit into the block `full`, or the datanode `failed` did not complete
   * the append. `stamp` is the version number that the block had in that attempt.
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
   * Datanode to namenode: requests the lease to act as the block's primary. Answered by `lease`.
   *
   * `asked` is the datanode's timer for the end of the lease. The timer starts when the request is sent, so the lease
   * expires at the datanode before it expires at the namenode.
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
   * Primary to secondaries: write the record at `offset`. If `isFull` is true, the record does not fit, so fill the
   * rest of the block with padding instead.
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
  /**
   * One of the requests of an append has timed out. This timer also fires when the user has finished waiting for the
   * old primary's lease to expire.
   */
  | { readonly kind: 'noAppend'; readonly writer: string }
  /** A secondary has not acknowledged a record to its primary in time. */
  | { readonly kind: 'noApply'; readonly writer: string }
  | { readonly kind: 'leaseEnds'; readonly block: BlockId }

/** Returns the short label that the figure shows on an HDFS message. */
export function hdfsMessageLabel(message: HdfsMessage): string {
  switch (message.kind) {
    case 'allocate':
      return `add ${formatBlockPositionInFile(message.index)} of ${message.file}`
    case 'allocated':
      return `pipeline ${message.pipeline.join(' → ') || 'empty'}`
    case 'refused':
      return 'refused'
    case 'write':
      return `${message.block}: ${formatDataSizeLabel(message.data)}`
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
      return message.data === null ? 'no data' : formatDataSizeLabel(message.data)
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
