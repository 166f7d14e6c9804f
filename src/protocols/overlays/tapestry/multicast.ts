import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import type { Message, PeerContext } from '../messages.ts'
import { expect, NONE } from '../peer.ts'
import { digitCount, sharedDigits } from '../prefix/digits.ts'
import { entryAt, placeOf } from '../prefix/table.ts'
import { runs } from '../rules.ts'
import { me, nodesInShort, nodesInWords, silence, tellLate } from '../words.ts'
import type { Multicast, TapestryState } from './routing.ts'

/**
 * The acknowledged multicast, which announces a joining node to all nodes that share `level` digits with this node.
 * This node forwards it to one node for each longer prefix, and acknowledges it when all of them have acknowledged.
 */
export function multicast(
  n: TapestryState,
  newcomer: Id,
  level: number,
  parent: Multicast['parent'],
  ctx: PeerContext,
): void {
  if (partIn(n, newcomer) !== undefined) return
  setPart(n, newcomer, { newcomer, parent, reached: [idOf(ctx)] })
  const entries = runs(n.rules, 'insert.multicast') ? n.table.slice(level).flat() : []
  tell(n, newcomer, entries, ctx)
  endIfAnswered(n, newcomer, ctx)
}

/** Sends the multicast to the first node of each entry. */
function tell(n: TapestryState, newcomer: Id, entries: readonly (readonly Id[])[], ctx: PeerContext): void {
  const children = entries.flatMap((entry) => entry.find((id) => id !== newcomer) ?? [])
  for (const child of children) {
    const level = sharedDigits(idOf(ctx), child, n.rules) + 1
    // Wait longer than the child waits for its own children.
    const timeouts = 2 * (digitCount(n.rules) - level) + 1
    ctx.send(child, {
      kind: 'multicast',
      newcomer,
      level,
      request: expect(n, child, { for: 'multicast', newcomer }, ctx, timeouts),
    })
  }
  if (children.length > 0)
    ctx.explain?.({
      line: 'insert.multicast',
      value: nodesInShort(children),
      sends: say`multicasts to ${nodesInWords(children)}`,
    })
}

export function multicastAnswered(
  n: TapestryState,
  { nodes, request }: Message<'reached'>,
  from: Id,
  ctx: PeerContext,
): void {
  const waiting = endWait(n, request, ctx)
  if (waiting?.for !== 'multicast') return tellLate(from, 'insert.ack', ctx)
  const part = partIn(n, waiting.newcomer) as Multicast
  setPart(n, part.newcomer, { ...part, reached: [...part.reached, ...nodes] })
  ctx.explain?.({
    line: 'insert.ack',
    says: say`${me(ctx)} learns that the multicast about node ${nodeSegment(part.newcomer)} has reached ${nodesInWords(nodes)}`,
  })
  endIfAnswered(n, part.newcomer, ctx)
}

/** Resends the multicast to the next node in the same entry when a child times out. */
export function multicastTimedOut(n: TapestryState, newcomer: Id, silent: Id, ctx: PeerContext): void {
  const { row, digit } = placeOf(idOf(ctx), silent, n.rules)
  const entry = entryAt(n.table, row, digit)
  ctx.explain?.({ line: 'insert.multicast', says: silence(silent, ctx) })
  tell(n, newcomer, [entry.slice(entry.indexOf(silent) + 1)], ctx)
  endIfAnswered(n, newcomer, ctx)
}

function endIfAnswered(n: TapestryState, newcomer: Id, ctx: PeerContext): void {
  if (n.waiting?.some((one) => one.for === 'multicast' && one.newcomer === newcomer)) return
  const { parent, reached } = partIn(n, newcomer) as Multicast
  setPart(n, newcomer)
  if (parent !== null) {
    ctx.send(parent.id, { kind: 'reached', nodes: reached, request: parent.request })
    ctx.explain?.({ line: 'insert.ack', sends: say`acknowledges the multicast to node ${nodeSegment(parent.id)}` })
  } else if (reached.length > 1) {
    ctx.send(newcomer, { kind: 'state', nodes: reached })
    ctx.explain?.({
      line: 'insert.ack',
      sends: say`tells node ${nodeSegment(newcomer)} which nodes the multicast reached`,
    })
  }
}

const partIn = (n: TapestryState, newcomer: Id): Multicast | undefined =>
  n.underWay?.find((one) => one.newcomer === newcomer)

function setPart(n: TapestryState, newcomer: Id, ...part: Multicast[]): void {
  n.underWay = Object.freeze([...(n.underWay ?? NONE).filter((one) => one.newcomer !== newcomer), ...part])
}
