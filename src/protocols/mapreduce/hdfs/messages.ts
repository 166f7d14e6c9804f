import type { Address, OperationId, TimerId } from '../../../engine/kernel/role.ts'
import { listed } from '../words.ts'
import type { HdfsFailure } from './failures.ts'
import { nthBlock } from './nthBlock.ts'
import type { BlockId, BlockInfo, BlockPart } from './state.ts'

/** Messages of the file system. Only `write` and `data` carry data, and neither touches the namenode (H2). */
export type HdfsMessage =
  /** Writer to namenode: a new block, on none of the `excluded` datanodes. Answered by `allocated`. */
  | {
      readonly kind: 'allocate'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly excluded: readonly string[]
      /** Bytes of the block, in a user's write; a job's block may be a whole one. */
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
  /** Namenode to a user who asks for a block or completes a file without holding its lease. */
  | { readonly kind: 'refused'; readonly writer: string; readonly why: HdfsFailure }
  /** A block on its way along the pipeline. `route`: the writer's address, then the datanodes. */
  | {
      readonly kind: 'write'
      readonly writer: string
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly data: string
      readonly route: readonly Address[]
      /** Where the receiver stands in the route. */
      readonly at: number
    }
  /** Back along the pipeline: who stores the block, and which datanode did not answer. */
  | {
      readonly kind: 'stored'
      readonly writer: string
      readonly block: BlockId
      readonly replicas: readonly string[]
      readonly failed: string | null
      readonly at: number
    }
  /** Writer to namenode: the file is whole. The first writer of a name wins. Answered by `completed`. */
  | {
      readonly kind: 'complete'
      readonly writer: string
      readonly file: string
      readonly blocks: readonly BlockInfo[]
    }
  /** `taken`: a user's file has not been kept, because there is one of that name. */
  | {
      readonly kind: 'completed'
      readonly writer: string
      readonly file: string
      readonly taken?: true
      /** The writer was silent for so long that its blocks have been given up. */
      readonly late?: true
    }
  /** User to namenode: the file is not needed any more. Answered by `deleted`. */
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
      /** Of a block that was appended to: as many as fit, for only its datanodes know. */
      readonly bytes: number
      readonly locations: readonly string[]
      /** Whether the block was appended to, so that a copy which the namenode does not count on is stale. */
      readonly grows?: true
      /** There is no such file. */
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
  /** A datanode tells the namenode that it is alive and, where HDFS runs alone, which blocks it has. */
  | {
      readonly kind: 'heartbeat'
      readonly blocks?: readonly BlockId[]
      readonly isBack?: true
      /** Of blocks that were appended to: how long they are now, and with which stamp. */
      readonly grown?: Readonly<Record<BlockId, { readonly bytes: number; readonly stamp: number }>>
    }
  /**
   * Namenode to datanode: send a copy of the block to another datanode. Only the order goes through the namenode.
   * `moves`: the balancer asks for it.
   */
  | {
      readonly kind: 'copy'
      readonly block: BlockId
      readonly to: string
      readonly stamp?: number
      readonly moves?: true
    }
  /** Datanode to datanode: the copy. */
  | {
      readonly kind: 'replica'
      readonly file: string
      readonly index: number
      readonly block: BlockId
      readonly data: string
      readonly parts?: readonly BlockPart[]
      readonly stamp?: number
      readonly moves?: true
    }
  /** Datanode to namenode: the copy is on its disk. */
  | { readonly kind: 'received'; readonly block: BlockId; readonly stamp?: number }
  /** Namenode to datanode, in answer to a heartbeat: these blocks are garbage, or copies too many. */
  | {
      readonly kind: 'discard'
      readonly blocks: readonly BlockId[]
      /** Of blocks that were appended to: a copy with a newer stamp is another one, and stays. */
      readonly stamps?: Readonly<Record<BlockId, number>>
    }
  | AppendMessage

/** Messages of record append, after figure 2 of GFS (SOSP 2003). `push` alone carries data. */
export type AppendMessage =
  /**
   * User to namenode: whom do I ask to append to the file? `full`: the block into which the record did not fit. `failed`:
   * a datanode that did not do its part while the block had this `stamp`. Answered by `primary`.
   */
  | {
      readonly kind: 'findPrimary'
      readonly writer: string
      readonly file: string
      readonly full: BlockId | null
      readonly failed: string | null
      readonly stamp: number
    }
  /** `replicas`: the datanodes that have the block, the primary first. With none, `wait_us` says when to ask again. */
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
  /** The record on its way along the replicas. Each tells the user by `pushed`. */
  | {
      readonly kind: 'push'
      readonly writer: string
      readonly data: string
      readonly route: readonly Address[]
      /** Where the receiver stands in the route. */
      readonly at: number
    }
  | { readonly kind: 'pushed'; readonly writer: string; readonly datanode: string }
  /** User to primary: append what was pushed. Answered by `appended`. */
  | {
      readonly kind: 'append'
      readonly writer: string
      readonly record: OperationId
      readonly block: BlockId
      readonly stamp: number
    }
  /**
   * Primary to namenode: may I order the appends to this block? `asked` is the timer that ends the lease: it runs since the
   * question, so that the primary never believes longer in its lease than the namenode. Answered by `lease`.
   */
  | {
      readonly kind: 'askLease'
      readonly block: BlockId
      readonly asked: TimerId
      /** How long its replica is. */
      readonly bytes: number
    }
  | {
      readonly kind: 'lease'
      readonly block: BlockId
      readonly asked: TimerId
      readonly file: string
      readonly index: number
      readonly stamp: number
      /** Whether the block begins with this lease. */
      readonly isFirst: boolean
      readonly secondaries: readonly string[]
    }
  /** Namenode to primary: give the lease back, for the block has to be copied. Answered by `returned`, unless it is busy. */
  | { readonly kind: 'revoke'; readonly block: BlockId }
  | { readonly kind: 'returned'; readonly block: BlockId; readonly stamp: number }
  /** Primary to the others: the record goes to this offset, or (`isFull`) padding from there to the block's end. */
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
  /** `offset` within the block; null when it failed. `isFull`: the record goes to the next block. */
  | {
      readonly kind: 'appended'
      readonly writer: string
      readonly block: BlockId
      readonly offset: number | null
      readonly isFull: boolean
      readonly failed: string | null
    }

export type HdfsTimer =
  /** The namenode's clock. */
  | { readonly kind: 'datanodeTick' }
  /** A writer's or a reader's request was not answered. */
  | { readonly kind: 'noWrite'; readonly writer: string }
  | { readonly kind: 'noRead'; readonly reader: string }
  /** The next datanode of a pipeline has not acknowledged. */
  | { readonly kind: 'noRelay'; readonly block: BlockId }
  /** A datanode's next heartbeat. */
  | { readonly kind: 'beat' }
  /** A user's deletion was not answered. */
  | { readonly kind: 'noDelete'; readonly user: string }
  /** An append goes on: something was not answered, or a lease has ended. */
  | { readonly kind: 'noAppend'; readonly writer: string }
  /** A replica has not told its primary that it has the record. */
  | { readonly kind: 'noApply'; readonly writer: string }
  | { readonly kind: 'leaseEnds'; readonly block: BlockId }

/** A message of the file system in the words of its capsule. */
export function hdfsLabel(message: HdfsMessage): string {
  switch (message.kind) {
    case 'allocate':
      return `add ${nthBlock(message.index)} of ${message.file}`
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
      return `locate ${nthBlock(message.index)} of ${message.file}`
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
      return `delete ${listed(message.blocks)}`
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
