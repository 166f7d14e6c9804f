import type { Stuck } from '../../engine/run/protocol.ts'
import type { Action } from '../../engine/scenario/scenario.ts'
import type { Id } from '../dht/identifiers.ts'
import { notIdeal } from './properties.ts'
import { type ChordSettings, roundOf } from './settings.ts'
import type { Survey } from './survey.ts'

type Remedy = NonNullable<Stuck['remedy']>

/** Of more wrong nodes than these the whole ring is maintained. */
const FEW = 16
/** Rounds that are tried with a few nodes: one, or as many as a node needs that has to forget its successor first. */
const ROUNDS = [1, 3] as const

/**
 * A remedy for a ring that is too large to be maintained as a trial: what is wrong after `actions` is maintained alone, and
 * tried; or all nodes are, where that is known to help. Undefined where neither does.
 *
 * @param after what the ring is after actions; undefined where finding out takes too long.
 */
export function repairInPart(
  label: string,
  actions: readonly Action[],
  settings: Pick<ChordSettings, 'variant' | 'successors'>,
  after: (actions: readonly Action[]) => Survey | undefined,
): Remedy | undefined {
  const view = after(actions)
  if (view === undefined) return undefined
  const wrong = notIdeal(view)
  if (wrong.length === 0) return { label, actions }
  if (wrong.length <= FEW) {
    const concerned = withNeighbours(wrong, view)
    for (const rounds of ROUNDS) {
      const all = [...actions, ...maintenance(concerned, rounds, settings)]
      const then = after(all)
      if (then !== undefined && notIdeal(then).length === 0) return { label, actions: all }
    }
  }
  // Each copying of a successor's list makes one more entry of every list right; one round is for the heads.
  const copies = settings.variant === 'paper' ? 2 : 1
  const all = maintenance(['all'], Math.ceil(settings.successors / copies) + 1, settings)
  return isWhole(view) ? { label, actions: [...actions, ...all] } : undefined
}

/**
 * Those nodes and the ones beside them, who may have to tell them something. Backwards: what a node learns from its
 * successor is right when that one has been maintained before.
 */
function withNeighbours(nodes: readonly Id[], { live }: Survey): Id[] {
  const [chosen, count] = [new Set(nodes), live.length]
  return live
    .filter((id, i) => [live[(i + count - 1) % count], id, live[(i + 1) % count]].some((one) => chosen.has(one as Id)))
    .reverse()
}

/** Whether the first live successor of each node is the next one: then maintenance repairs the rest. */
function isWhole({ live, best }: Survey): boolean {
  return live.every((id, i) => best.get(id) === live[(i + 1) % live.length])
}

/** What `maintain` does, without the fingers, which take longest and which no ring needs to be right. */
function maintenance(
  nodes: readonly (Id | 'all')[],
  rounds: number,
  settings: Pick<ChordSettings, 'variant' | 'successors'>,
): Action[] {
  const round = roundOf(settings as ChordSettings).flatMap((part) =>
    nodes.flatMap((node) => part.filter((verb) => verb !== 'fixFingers').map((verb): Action => ({ do: verb, node }))),
  )
  return Array.from({ length: rounds }, () => round).flat()
}
