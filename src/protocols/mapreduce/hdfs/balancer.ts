import { type Address, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Described } from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { MapReduceContext, Settings } from '../settings.ts'
import { counted } from '../words.ts'
import { diskOf, freeOn } from './placement.ts'
import { formatBalancerOutcome, formatMoveReason, percent } from './reasonTexts.ts'
import { holderOf, liveOf, note, stampsOf } from './replicas.ts'
import type { BalancerOutcome, Balancing, BlockId, BlockInfo, Move, NamenodeState } from './state.ts'

/**
 * As in Hadoop's `Balancer`, a datanode is balanced if its disk usage is within 10 percentage points of the cluster's
 * mean.
 */
const THRESHOLD = 0.1

/** In one round, a datanode sends or receives at most this many bytes, and at most this fraction of its disk. */
const ROUND_BYTES = 10e9
const ROUND_PART = 0.1

/** The maximum number of moves that involve one datanode at the same time. */
const MOVES = 5

/** The balancer stops after this many consecutive rounds without a successful move. */
const IDLE_ROUNDS = 5

/** A datanode's disk usage relative to the mean. `over` and `under` are beyond the threshold. */
type Group = 'over' | 'above' | 'below' | 'under'

interface Datanode {
  readonly name: string
  readonly rack: string
  /** The used fraction of the disk. */
  readonly use: number
  readonly group: Group
  /** The bytes that the datanode may still send or receive in this round. */
  left: number
}

/** The source and target groups to pair, in order. All pairs are tried within a rack first, then across racks. */
const PAIRS: readonly (readonly [Group, Group])[] = [
  ['over', 'under'],
  ['over', 'below'],
  ['above', 'under'],
]

/** Starts the balancer on a user's request, unless it is already running. */
export function rebalance(n: NamenodeState, ctx: MapReduceContext): void {
  const operation = ctx.begin({ do: 'rebalance' } satisfies Described)
  if (n.balancing?.phase === 'running') {
    ctx.reply(operation, { moves: [], why: 'the balancer is already running' })
    ctx.explain?.({ says: say`The ${nodeSegment(ctx.self)} ignores the request, because it is already rebalancing` })
    return
  }
  n.balancing = { operation, phase: 'running', round: 0, idle: 0, moves: [], outcome: null }
  nextRound(n, n.balancing, ctx)
}

/** Returns the mean disk usage, and the live datanodes with their usage groups. */
export function groupsOf(n: NamenodeState): { readonly mean: number; readonly datanodes: Datanode[] } {
  const live = Object.entries(n.datanodes).filter(([, { alive }]) => alive)
  const disks = live.map(([name, { rack }]) => ({ name, rack, disk: diskOf(n, name), free: freeOn(n, name) }))
  const total = disks.reduce((sum, { disk }) => sum + disk, 0)
  const mean = total === 0 ? 0 : disks.reduce((sum, { disk, free }) => sum + disk - free, 0) / total
  const datanodes = disks.map(({ name, rack, disk, free }): Datanode => {
    const use = (disk - free) / disk
    const group = use > mean + THRESHOLD ? 'over' : use > mean ? 'above' : use >= mean - THRESHOLD ? 'below' : 'under'
    const most = use > mean ? disk - free : free
    const left = Math.min(ROUND_BYTES, ROUND_PART * disk, Math.abs(use - mean) * disk, most)
    return { name, rack, use, group, left }
  })
  return { mean, datanodes }
}

/** Chooses the blocks to move in one round. */
export function planRound(n: NamenodeState, round: number): Move[] {
  const { mean, datanodes } = groupsOf(n)
  const moves: Move[] = []
  const taken = new Set<BlockId>()
  for (const inRack of [true, false]) {
    for (const [giving, taking] of PAIRS) {
      for (const source of datanodes.filter(({ group }) => group === giving)) {
        const blocks = blocksOn(n, source.name)
        for (const target of datanodes.filter(({ group }) => group === taking)) {
          if ((source.rack === target.rack) !== inRack) continue
          for (const { file, index, info } of blocks) {
            if (taken.has(info.id) || Math.min(source.left, target.left) < info.bytes) continue
            if (!mayMove(n, info, source.name, target.name)) continue
            taken.add(info.id)
            source.left -= info.bytes
            target.left -= info.bytes
            const reason = { sourceUse: source.use, targetUse: target.use, meanUse: mean, isSameRack: inRack }
            const from = source.name
            const to = target.name
            moves.push({
              block: info.id,
              file,
              index,
              bytes: info.bytes,
              from,
              to,
              reason,
              round,
              phase: 'waiting',
              tick: n.tick,
            })
          }
        }
      }
    }
  }
  return moves
}

function blocksOn(n: NamenodeState, datanode: string) {
  return Object.entries(n.files).flatMap(([file, infos]) =>
    infos.flatMap((info, index) => (info.replicas.includes(datanode) ? [{ file, index, info }] : [])),
  )
}

/**
 * Whether a block may move. The target must not have the block already, and the move must not reduce the number of
 * racks that hold the block.
 */
function mayMove(n: NamenodeState, info: BlockInfo, from: string, to: string): boolean {
  const racks = (names: readonly string[]) => new Set(names.map((name) => n.datanodes[name]?.rack)).size
  const after = [...info.replicas.filter((name) => name !== from), to]
  return (
    info.bytes > 0 &&
    !info.replicas.includes(to) &&
    freeOn(n, to) >= info.bytes &&
    holderOf(n, info.id) === undefined &&
    racks(after) >= racks(info.replicas)
  )
}

function nextRound(n: NamenodeState, b: Balancing, ctx: MapReduceContext): void {
  const { mean, datanodes } = groupsOf(n)
  if (datanodes.every(({ group }) => group === 'above' || group === 'below')) {
    const hasMoved = b.moves.some(({ phase }) => phase === 'done')
    return end(b, { kind: hasMoved ? 'balanced' : 'alreadyBalanced', meanUse: mean }, ctx)
  }
  const moves = planRound(n, b.round + 1)
  if (moves.length === 0) return end(b, { kind: 'noMovableBlock' }, ctx)
  if (b.idle >= IDLE_ROUNDS) return end(b, { kind: 'noProgress', rounds: IDLE_ROUNDS }, ctx)
  b.round++
  b.moves.push(...moves)
  ctx.explain?.({
    line: 'balance.pair',
    value: `round ${b.round}`,
    ...(b.round === 1 && {
      says: say`The ${nodeSegment(ctx.self)} ${changeSegment('starts rebalancing')}, with ${counted(moves.length, 'block')} to move in the first round`,
    }),
  })
  orderMoves(n, b, ctx)
}

/** Starts the waiting moves whose datanodes are not busy with other moves. */
function orderMoves(n: NamenodeState, b: Balancing, ctx: MapReduceContext): void {
  const busy = (datanode: string) =>
    b.moves.filter(({ phase, from, to }) => phase === 'copying' && (from === datanode || to === datanode)).length
  let others = 0
  for (const move of b.moves) {
    const { block, from, to, phase } = move
    if (phase !== 'waiting' || busy(from) >= MOVES || busy(to) >= MOVES) continue
    move.phase = 'copying'
    move.tick = n.tick
    const stamp = infoOf(n, move)?.stamp
    ctx.send(from, { kind: 'copy', block, to, ...(stamp === undefined ? {} : { stamp }), moves: true })
    // Narrate only the first move in detail. The others appear in the list of moves.
    if (others++ > 0) continue
    ctx.explain?.({
      line: 'balance.copy',
      value: `${block} to ${to}`,
      sends: say`moves ${block} from ${nodeSegment(from)} (${percent(move.reason.sourceUse)} full) to ${nodeSegment(to)} (${percent(move.reason.targetUse)} full)`,
    })
  }
  if (others > 1) ctx.explain?.({ sends: say`starts ${counted(others - 1, 'more move')}` })
}

const infoOf = (n: NamenodeState, { file, block }: Move) => n.files[file]?.find(({ id }) => id === block)

/**
 * Handles a newly received replica. If it belongs to a move, tells the source to delete its replica. Returns whether it
 * belonged to a move.
 */
export function moved(n: NamenodeState, block: BlockId, from: Address, ctx: MapReduceContext): boolean {
  const b = n.balancing
  const move = b?.moves.find((one) => one.block === block && one.to === from && one.phase === 'copying')
  if (b === undefined || move === undefined) return false
  const info = infoOf(n, move)
  const others = info?.replicas.filter((name) => name !== move.from) ?? []
  // Keep the source replica if another replica was lost in the meantime. Redundancy matters more than balance.
  const isSafe =
    info !== undefined && liveOf(n, { replicas: others }).length >= Math.min(liveOf(n, info).length, n.replication)
  move.phase = isSafe && others.includes(move.to) ? 'done' : 'failed'
  if (move.phase === 'done') {
    note(n, move.file, ({ id }) => (id === block ? { replicas: others } : undefined))
    ctx.send(move.from, { kind: 'discard', blocks: [block], ...stampsOf([block], () => info?.stamp) })
    ctx.explain?.({
      line: 'balance.delete',
      value: move.from,
      says: say`The ${nodeSegment(ctx.self)} ${changeSegment(`has moved ${block} to ${move.to}`)}`,
      sends: say`tells ${nodeSegment(move.from)} to delete ${block}`,
    })
  }
  goOn(n, b, ctx)
  return true
}

/** Fails the moves that have timed out or that involve a dead datanode. */
export function watchMoves(n: NamenodeState, settings: Settings, ctx: MapReduceContext): void {
  const b = n.balancing
  if (b?.phase !== 'running') return
  for (const move of b.moves) {
    const { phase, bytes, tick, from, to } = move
    const isDead = n.datanodes[from]?.alive !== true || n.datanodes[to]?.alive !== true
    const isLate = n.tick - tick > Math.ceil(settings.replyTimeout(bytes, MOVES) / settings.heartbeat_us)
    if ((phase === 'copying' && (isDead || isLate)) || (phase === 'waiting' && isDead)) move.phase = 'failed'
  }
  goOn(n, b, ctx)
}

function goOn(n: NamenodeState, b: Balancing, ctx: MapReduceContext): void {
  orderMoves(n, b, ctx)
  if (b.moves.some(({ phase }) => phase === 'copying' || phase === 'waiting')) return
  const isIdle = b.moves.every(({ phase, round }) => round !== b.round || phase === 'failed')
  b.idle = isIdle ? b.idle + 1 : 0
  nextRound(n, b, ctx)
}

function end(b: Balancing, outcome: BalancerOutcome, ctx: MapReduceContext): void {
  b.phase = 'done'
  b.outcome = outcome
  const why = formatBalancerOutcome(outcome)
  const moves = b.moves
    .filter(({ phase }) => phase === 'done')
    .map((move) => ({ block: move.block, from: move.from, to: move.to, why: formatMoveReason(move) }))
  ctx.reply(b.operation, { rounds: b.round, moves, why })
  ctx.announce?.({
    line: 'balance.end',
    value: counted(moves.length, 'move'),
    says: say`The ${nodeSegment(ctx.self)} ${changeSegment('stops rebalancing')}: ${why}`,
    milestone: moves.length > 0 ? milestones.balanced() : milestones.nothingToBalance(),
  })
}

/** Ends the balancer run after the namenode has crashed. */
export function forgetBalancing(n: NamenodeState, ctx: MapReduceContext): void {
  if (n.balancing?.phase === 'running') end(n.balancing, { kind: 'crashed', node: ctx.self }, ctx)
}
