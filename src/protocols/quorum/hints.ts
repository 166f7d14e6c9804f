import { type Context, call, change, key, node, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { separates } from '../../engine/network/partition.ts'
import {
  type Hint,
  type Name,
  type QuorumMessage,
  type QuorumState,
  type QuorumTimer,
  type ReplicaState,
  valueText,
} from './messages.ts'
import { milestones } from './milestones.ts'
import type { Quorum } from './quorum.ts'
import { type Copy, duplicate, isNewer, isSameCopy, newest } from './versions.ts'
import { counted, replicaNames } from './words.ts'

type ReplicaContext = Context<QuorumMessage, QuorumTimer>

/** A home that is away for longer than so many offers, each after twice the time, gets its copies otherwise. */
const MAX_TRIES = 12

const isOpen = ({ tries }: Hint) => tries < MAX_TRIES

/** A stand-in keeps a write for a home, apart from its own copies (Dynamo 2007, section 4.6). */
export function keepHint(
  n: ReplicaState,
  home: Name,
  k: string,
  copy: Copy,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  const known = n.hints.find((hint) => hint.home === home && hint.key === k)
  const isNews = known === undefined || isNewer(copy, known.copy)
  ctx.announce?.({
    line: 'write.hint',
    value: `${valueText(copy)} for ${home}`,
    says: isNews
      ? quorum.sloppy
        ? say`Fallback node ${node(ctx.self)} ${change(`stores ${k} = ${valueText(copy)} as a hint`)}, to deliver it to replica ${node(home)} later`
        : say`Replica ${node(ctx.self)} ${change(`stores ${k} = ${valueText(copy)} as a hint`)}, to deliver it to replica ${node(home)} later`
      : say`Node ${node(ctx.self)} already has a hint for replica ${node(home)} with this or a newer value of ${key(k)}`,
    ...(isNews
      ? { milestone: quorum.sloppy ? milestones.standIn(ctx.self, home) : milestones.storeHint(ctx.self) }
      : {}),
  })
  if (known === undefined) n.hints.push({ home, key: k, copy: duplicate(copy), tries: 0 })
  else {
    known.copy = newest([known.copy, copy]) as Copy
    known.tries = 0
  }
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  offerLater(n, quorum, ctx)
}

/** A stand-in that was down begins anew, with what it had given up, too. */
export function offerAgain(n: ReplicaState, quorum: Quorum, ctx: ReplicaContext): void {
  for (const hint of n.hints) hint.tries = 0
  offerLater(n, quorum, ctx)
}

/** Sets the time of the next offer. */
function offerLater(n: ReplicaState, { handoff_us }: Quorum, ctx: ReplicaContext): void {
  const open = n.hints.filter(isOpen)
  n.handoffTimer = null
  if (handoff_us === undefined || open.length === 0) return
  const tries = Math.min(...open.map((hint) => hint.tries))
  n.handoffTimer = ctx.setTimer({ do: 'handoff' }, handoff_us * 2 ** tries, 'background')
}

/** Hinted handoff: whatever is held for others is offered to them. Who is still away does not hear it. */
export function offerHints(n: ReplicaState, quorum: Quorum, ctx: ReplicaContext): void {
  const open = n.hints.filter(isOpen)
  for (const hint of open) {
    hint.tries++
    ctx.send(hint.home, { kind: 'handoff', key: hint.key, copy: duplicate(hint.copy) })
  }
  offerLater(n, quorum, ctx)
  const [first] = open
  if (first === undefined) return
  const last = open.filter((hint) => !isOpen(hint))
  if (last.length > 0) {
    const homes = [...new Set(last.map(({ home }) => home))]
    ctx.explain?.({
      says: say`Node ${node(ctx.self)} makes the ${change(`last of ${MAX_TRIES} attempts`)} to reach ${replicaNames(homes)}`,
    })
  } else ctx.explain?.({ says: say`Node ${node(ctx.self)} tries to deliver its hints (hinted handoff)` })
  ctx.announce?.({
    line: 'handoff.send',
    value: counted(open.length, 'hint'),
    sends:
      open.length === 1
        ? say`sends the stored value ${call(valueText(first.copy))} to replica ${node(first.home)}`
        : say`sends ${counted(open.length, 'hint')} to the intended replicas`,
    ...newsOf(ctx.self as Name, first, last.length),
  })
}

/** The first offer is news, and the last one of a hint; the others say the same again. */
function newsOf(self: Name, first: Hint, ending: number) {
  if (ending > 0) return { milestone: milestones.abandonHints(self, ending) }
  return first.tries > 1 ? { routine: true as const } : { milestone: milestones.startHandoff(self) }
}

/** A home has stored what was held for it: the hint has done its work. */
export function dropHint(n: ReplicaState, home: Name, k: string, copy: Copy, ctx: ReplicaContext): void {
  const place = n.hints.findIndex((hint) => hint.home === home && hint.key === k && isSameCopy(hint.copy, copy))
  if (place < 0) {
    ctx.explain?.({
      line: 'handoff.delete',
      says: say`Node ${node(ctx.self)} ignores the acknowledgment from replica ${node(home)}, because it no longer has a hint with the value ${valueText(copy)}`,
    })
    return
  }
  n.hints.splice(place, 1)
  if (n.handoffTimer !== null && !n.hints.some(isOpen)) {
    ctx.cancelTimer(n.handoffTimer)
    n.handoffTimer = null
  }
  ctx.announce?.({
    line: 'handoff.delete',
    value: `${valueText(copy)} for ${home}`,
    says: say`Node ${node(ctx.self)} ${change('deletes the hint')}, because replica ${node(home)} has acknowledged the value ${valueText(copy)}. The hinted handoff is complete`,
    milestone: milestones.handoffDone(home),
  })
}

/** Whether a stand-in that is up can still reach a home with what it holds for it. */
export function hasHintToDeliver(world: World<QuorumState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'replica' || state.handoffTimer === null || world.status(address) !== 'up') return false
    return state.hints.some(
      (hint) =>
        isOpen(hint) && world.status(hint.home) === 'up' && !separates(world.networkPartition, address, hint.home),
    )
  })
}
