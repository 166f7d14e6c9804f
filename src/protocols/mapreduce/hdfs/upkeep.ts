import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { milestones } from '../milestones.ts'
import type { MapReduceContext, Settings } from '../settings.ts'
import { listed } from '../words.ts'
import type { Cluster } from '../world.ts'
import { moved } from './balancer.ts'
import type { HdfsMessage } from './messages.ts'
import { freeOn, placesFor } from './placement.ts'
import { addReplicas, holderOf, liveOf } from './replicas.ts'
import { isUntold } from './reports.ts'
import type { BlockId, BlockInfo, Lacking, NamenodeState } from './state.ts'

/**
 * The maximum number of replicas that a datanode sends at once. The higher limit applies to blocks with only one
 * replica left (`dfs.namenode.replication.*`).
 */
const STREAMS = 2
const STREAMS_AT_MOST = 4

/** Each round starts at most this many transfers per live datanode. */
const ORDERS = 2

/** Returns the number of datanodes that should store each block. */
export const wantedIn = (n: NamenodeState) => Math.min(n.replication, Object.keys(n.datanodes).length)

/** Whether the namenode re-creates lost replicas and expires leases. */
export const isMaintaining = (n: NamenodeState): boolean => n.lacking !== undefined

/** Whether a block has too few replicas on these datanodes, and one of them could copy it to another. */
export function canAddReplica(n: NamenodeState, { replicas, bytes }: BlockInfo, datanodes: readonly string[]): boolean {
  const count = replicas.filter((name) => datanodes.includes(name)).length
  if (count === 0 || count >= n.replication) return false
  return datanodes.some((name) => !replicas.includes(name) && freeOn(n, name) >= bytes)
}

/**
 * Returns the priority queue of an under-replicated block, as in Hadoop's `LowRedundancyBlocks`. The blocks most at
 * risk come first.
 */
export function queueOf(live: number, wanted: number): number {
  if (live === 0) return 4
  if (live >= wanted) return 3
  if (live === 1) return 0
  return 3 * live < wanted ? 1 : 2
}

/**
 * Rebuilds the list of under-replicated blocks in priority order. Keeps the transfers in progress that can still
 * succeed.
 */
export function findLacking(n: NamenodeState, settings: Settings): void {
  if (n.lacking === undefined) return
  const copies = new Map(n.lacking.map(({ block, copy }) => [block, copy]))
  const wanted = wantedIn(n)
  const racks = new Set(Object.values(n.datanodes).flatMap(({ alive, rack }) => (alive ? [rack] : [])))
  const found: Lacking[] = []
  for (const [file, blocks] of Object.entries(n.files)) {
    for (const [index, info] of blocks.entries()) {
      const live = liveOf(n, info)
      const isInOneRack = racks.size > 1 && new Set(live.map((name) => n.datanodes[name]?.rack)).size === 1
      if (live.length >= wanted && !(wanted > 1 && isInOneRack)) continue
      const copy = copies.get(info.id) ?? null
      const patience = Math.ceil(settings.replyTimeout(info.bytes) / settings.heartbeat_us)
      const isUnderWay =
        copy !== null &&
        n.tick - copy.tick <= patience &&
        live.includes(copy.from) &&
        !live.includes(copy.to) &&
        n.datanodes[copy.to]?.alive
      const queue = queueOf(live.length, wanted)
      found.push({
        block: info.id,
        file,
        index,
        live: live.length,
        wanted,
        queue,
        copy: isUnderWay ? copy : null,
      })
    }
  }
  if (n.lacking.length + found.length > 0) n.lacking = found.sort((a, b) => a.queue - b.queue)
}

/**
 * Starts re-replicating under-replicated blocks, with one transfer per block at a time. Returns the number of transfers
 * started plus leases revoked.
 */
export function repair(n: NamenodeState, settings: Settings, ctx: MapReduceContext): number {
  findLacking(n, settings)
  if (n.lacking === undefined || n.lacking.length === 0) return 0
  const sending = (datanode: string) => n.lacking?.filter(({ copy }) => copy?.from === datanode).length ?? 0
  const live = Object.values(n.datanodes).filter(({ alive }) => alive).length
  let orders = 0
  let first: { lack: (typeof n.lacking)[number]; from: string; to: string } | undefined
  const revoked: { block: BlockId; primary: string }[] = []
  for (const [i, lack] of n.lacking.entries()) {
    if (lack.copy !== null || lack.queue === 4 || orders === ORDERS * live) continue
    const primary = holderOf(n, lack.block)
    if (primary !== undefined) {
      // Revoke the lease first, because a new replica would miss concurrent appends.
      if (n.datanodes[primary]?.alive) revoked.push({ block: lack.block, primary })
      continue
    }
    const info = n.files[lack.file]?.[lack.index] as BlockInfo
    const has = liveOf(n, info)
    const most = lack.queue === 0 ? STREAMS_AT_MOST : STREAMS
    const from = has.filter((datanode) => sending(datanode) < most).sort((a, b) => sending(a) - sending(b))[0]
    if (from === undefined) continue
    const wish = { source: from, has, count: has.length + 1, bytes: info.bytes, excluded: [] }
    const [place] = placesFor(n, wish)
    if (place === undefined) continue
    const { datanode: to, reason } = place
    n.lacking[i] = { ...lack, copy: { from, to, reason, tick: n.tick } }
    const stamp = info.stamp === undefined ? {} : { stamp: info.stamp }
    ctx.send(from, { kind: 'copy', block: lack.block, to, ...stamp })
    // Narrate only the first transfer in detail. The others appear in the list of under-replicated blocks.
    if (orders++ > 0) continue
    ctx.explain?.({ line: 'repair.copy', value: `${lack.block} to ${to}` })
    first = { lack, from, to }
  }
  if (first !== undefined) {
    const { lack, from, to } = first
    const block = `${lack.block} (${lack.live} of ${lack.wanted} replicas left)`
    ctx.explain?.({
      sends:
        orders === 1
          ? say`re-replicates ${block} from ${nodeSegment(from)} to ${nodeSegment(to)}`
          : say`re-replicates ${orders} blocks, starting with ${block}`,
    })
  }
  for (const { block, primary } of revoked) ctx.send(primary, { kind: 'revoke', block })
  if (revoked.length > 0) {
    const blocks = listed(revoked.map(({ block }) => block))
    ctx.explain?.({
      line: 'repair.lease',
      value: blocks,
      sends: say`revokes the lease on ${blocks}, so that no append is missed during re-replication`,
    })
  }
  return orders + revoked.length
}

/** Handles a datanode's report that it has stored a new replica. */
export function received(
  n: NamenodeState,
  { block, stamp = 0 }: Extract<HdfsMessage, { kind: 'received' }>,
  from: string,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  const info = Object.values(n.files)
    .flat()
    .find(({ id }) => id === block)
  if (stamp < (info?.stamp ?? 0)) {
    ctx.explain?.({
      says: say`The ${nodeSegment(ctx.self)} ignores the new replica on ${nodeSegment(from)}, because a record was appended to ${block} during the transfer`,
    })
    return
  }
  addReplicas(n, from, new Set([block]))
  if (moved(n, block, from, ctx)) return
  findLacking(n, settings)
  const lack = n.lacking?.find((one) => one.block === block)
  const says = say`The ${nodeSegment(ctx.self)} records ${changeSegment(`the new replica of ${block} on ${from}`)}`
  if (n.lacking?.length === 0)
    ctx.announce?.({
      line: 'received.note',
      says: say`${says}. Every block is fully replicated again`,
      milestone: milestones.fullyReplicated(),
    })
  else
    ctx.explain?.({
      line: 'received.note',
      value: lack ? `${lack.live} of ${lack.wanted}` : 'complete',
      says,
    })
}

/** Whether the namenode has block maintenance left that needs further heartbeats. */
export function isTidying({ namenode: n, workers }: Cluster): boolean {
  if (n.lacking === undefined || !n.ticking) return false
  const wanted = wantedIn(n)
  const live = Object.keys(n.datanodes).filter((name) => n.datanodes[name]?.alive)
  return (
    Object.values(n.open).some(({ until }) => until !== undefined) ||
    n.balancing?.phase === 'running' ||
    workers.some(({ name, isUp }) => !isUp && n.datanodes[name]?.alive) ||
    isUntold({ namenode: n, workers }) ||
    Object.values(n.files).some((infos) =>
      infos.some((info) => liveOf(n, info).length > wanted || canAddReplica(n, info, live)),
    )
  )
}
