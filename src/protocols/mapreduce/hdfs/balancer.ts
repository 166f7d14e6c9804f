import { type Address, change, node, say } from '../../../engine/kernel/role.ts'
import type { Described } from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { MapReduceContext, Settings } from '../settings.ts'
import { counted } from '../words.ts'
import { diskOf, freeOn } from './placement.ts'
import { formatBalancerOutcome, formatMoveReason, percent } from './reasonTexts.ts'
import { holderOf, liveOf, note, stampsOf } from './replicas.ts'
import type { BalancerOutcome, Balancing, BlockId, BlockInfo, Move, NamenodeState } from './state.ts'

/** Hadoop's `Balancer`: a datanode is balanced whose use is within so many points of the cluster's. */
const THRESHOLD = 0.1

/** In a round a datanode gives or takes at most so many bytes, and at most this part of its disk. */
const ROUND_BYTES = 10e9
const ROUND_PART = 0.1

/** Moves that a datanode takes part in at once. */
const MOVES = 5

/** It ends after so many rounds in which nothing could be moved. */
const IDLE_ROUNDS = 5

/** How full a datanode is beside the others. */
type Group = 'over' | 'above' | 'below' | 'under'

interface Datanode {
  readonly name: string
  readonly rack: string
  /** The part of its disk that is used. */
  readonly use: number
  readonly group: Group
  /** Bytes that it may still give or take in this round. */
  left: number
}

/** Who gives to whom, first within a rack, then across racks. */
const PAIRS: readonly (readonly [Group, Group])[] = [
  ['over', 'under'],
  ['over', 'below'],
  ['above', 'under'],
]

/** A user asks for balance. A balancer that runs goes on. */
export function rebalance(n: NamenodeState, ctx: MapReduceContext): void {
  const operation = ctx.begin({ do: 'rebalance' } satisfies Described)
  if (n.balancing?.phase === 'running') {
    ctx.reply(operation, { moves: [], why: 'the balancer is already running' })
    ctx.explain?.({ says: say`The ${node(ctx.self)} ignores the request, because it is already rebalancing` })
    return
  }
  n.balancing = { operation, phase: 'running', round: 0, idle: 0, moves: [], outcome: null }
  nextRound(n, n.balancing, ctx)
}

/** The live datanodes by how full they are. */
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

/** Decides what moves in a round. */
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

/** Never onto a datanode that has the block, and never so that the block is on fewer racks. */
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
      says: say`The ${node(ctx.self)} ${change('starts rebalancing')}, with ${counted(moves.length, 'block')} to move in the first round`,
    }),
  })
  orderMoves(n, b, ctx)
}

/** Has the blocks copied whose datanodes are not busy with other moves. */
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
    // The first one says why; the others are in the list.
    if (others++ > 0) continue
    ctx.explain?.({
      line: 'balance.copy',
      value: `${block} to ${to}`,
      sends: say`moves ${block} from ${node(from)} (${percent(move.reason.sourceUse)} full) to ${node(to)} (${percent(move.reason.targetUse)} full)`,
    })
  }
  if (others > 1) ctx.explain?.({ sends: say`starts ${counted(others - 1, 'more move')}` })
}

const infoOf = (n: NamenodeState, { file, block }: Move) => n.files[file]?.find(({ id }) => id === block)

/** A datanode has got a block: if that was a move, its source may delete the replica. False when it was none. */
export function moved(n: NamenodeState, block: BlockId, from: Address, ctx: MapReduceContext): boolean {
  const b = n.balancing
  const move = b?.moves.find((one) => one.block === block && one.to === from && one.phase === 'copying')
  if (b === undefined || move === undefined) return false
  const info = infoOf(n, move)
  const others = info?.replicas.filter((name) => name !== move.from) ?? []
  // A replica that died meanwhile is worth more than the balance.
  const isSafe =
    info !== undefined && liveOf(n, { replicas: others }).length >= Math.min(liveOf(n, info).length, n.replication)
  move.phase = isSafe && others.includes(move.to) ? 'done' : 'failed'
  if (move.phase === 'done') {
    note(n, move.file, ({ id }) => (id === block ? { replicas: others } : undefined))
    ctx.send(move.from, { kind: 'discard', blocks: [block], ...stampsOf([block], () => info?.stamp) })
    ctx.explain?.({
      line: 'balance.delete',
      value: move.from,
      says: say`The ${node(ctx.self)} ${change(`has moved ${block} to ${move.to}`)}`,
      sends: say`tells ${node(move.from)} to delete ${block}`,
    })
  }
  goOn(n, b, ctx)
  return true
}

/** Copies that do not come are given up. */
export function watchMoves(n: NamenodeState, settings: Settings, ctx: MapReduceContext): void {
  const b = n.balancing
  if (b?.phase !== 'running') return
  for (const move of b.moves) {
    const { phase, bytes, tick, from, to } = move
    const isDead = n.datanodes[from]?.alive !== true || n.datanodes[to]?.alive !== true
    const isLate = n.tick - tick > Math.ceil(settings.wait(bytes, MOVES) / settings.heartbeat_us)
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
    says: say`The ${node(ctx.self)} ${change('stops rebalancing')}: ${why}`,
    milestone: moves.length > 0 ? milestones.balanced() : milestones.nothingToBalance(),
  })
}

/** The balancer does not outlive its namenode. */
export function forgetBalancing(n: NamenodeState, ctx: MapReduceContext): void {
  if (n.balancing?.phase === 'running') end(n.balancing, { kind: 'crashed', node: ctx.self }, ctx)
}
