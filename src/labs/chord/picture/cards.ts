import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type FrameFocus, frameFocus } from '../../../scene/focus.ts'

const MOST = 3

/** Returns the slots that a node's card may use, best first. */
export type PlacesFor = (id: DhtId) => readonly number[]

/** One column, filled from the top. */
export const IN_COLUMN: PlacesFor = () => [0, 1, 2]

/**
 * The positions of the four slots around the ring, in turns from the top: upper left, lower left, upper right, lower
 * right.
 */
const AROUND = [0.875, 0.625, 0.125, 0.375] as const

/** Four slots around a ring of `size` identifiers. A node prefers the nearest slot. */
export function aroundRing(size: number): PlacesFor {
  return (id) => {
    const distances = AROUND.map((turn) => {
      const apart = Math.abs(id / size - turn)
      return Math.min(apart, 1 - apart)
    })
    return [0, 1, 2, 3].sort((a, b) => (distances[a] as number) - (distances[b] as number))
  }
}

/**
 * Slots are computed by replaying from the last multiple of this many steps. The result therefore does not depend on
 * how the user reached a step.
 */
export const LOOKED_BACK = 256

/** The node in each card slot, or undefined for an empty slot. */
export type CardPlaces = readonly (DhtId | undefined)[]

/**
 * Assigns card slots to the selected node and the nodes in the current event. A node keeps its slot while it is in the
 * event, and gets the same slot when it returns, unless another node needed it.
 */
export function cardPlaces(
  frame: Frame<unknown>,
  chosen: DhtId | undefined,
  placesFor: PlacesFor = IN_COLUMN,
  focus: FrameFocus = frameFocus(frame),
): CardPlaces {
  const recording = frame.recording as Recording<unknown>
  const number = Math.floor(recording.timelinePositionOf(frame.cursor))
  const first = number - (number % LOOKED_BACK)
  let owners: CardPlaces = placesFor(0).map(() => undefined)
  const lastPlace = new Map<DhtId | undefined, number>()
  for (let stop = first; stop < number; stop++) {
    const earlier = recording.frame(recording.stopAt(stop), frame.revealsFuture)
    owners = placed(owners, nodesOf(earlier, chosen), placesFor, lastPlace)
    for (const [place, id] of owners.entries()) lastPlace.set(id, place)
  }
  const ids = nodesOf(frame, chosen, focus)
  return placed(owners, ids, placesFor, lastPlace).map((id) => (id !== undefined && ids.includes(id) ? id : undefined))
}

function nodesOf(frame: Frame<unknown>, chosen: DhtId | undefined, focus = frameFocus(frame)): DhtId[] {
  const inEvent = focus.nodes as readonly DhtId[]
  const hasChosen = chosen !== undefined && frame.status(chosen) !== undefined
  return [...new Set(hasChosen ? [chosen, ...inEvent] : inEvent)].slice(0, MOST)
}

/**
 * A node keeps a slot that it still owns. Any other node takes its previous slot if the owner is not shown, or else the
 * best unowned slot, or else the best slot whose owner is not shown.
 */
function placed(
  before: CardPlaces,
  ids: readonly DhtId[],
  placesFor: PlacesFor,
  lastPlace: ReadonlyMap<DhtId | undefined, number>,
): CardPlaces {
  const owners = [...before]
  for (const id of ids) {
    if (owners.includes(id)) continue
    const free = placesFor(id).filter((place) => !ids.includes(owners[place] as DhtId))
    const place =
      free.find((one) => one === lastPlace.get(id)) ?? free.find((one) => owners[one] === undefined) ?? free[0]
    if (place !== undefined) owners[place] = id
  }
  return owners
}
