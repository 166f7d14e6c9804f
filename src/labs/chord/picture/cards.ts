import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import { type Focus, focusOf } from '../../../scene/focus.ts'

/** So many nodes have cards. */
const MOST = 3

/** The places that a node's card may take, the best first. */
export type PlacesFor = (id: Id) => readonly number[]

/** One column, filled from the top. */
export const IN_COLUMN: PlacesFor = () => [0, 1, 2]

/** Where on a turn of the ring the four places around it are: on the left the upper and the lower one, then on the right. */
const AROUND = [0.875, 0.625, 0.125, 0.375] as const

/** Four places around a ring of `size` identifiers: a node takes the one that it is nearest to. */
export function aroundRing(size: number): PlacesFor {
  return (id) => {
    const distances = AROUND.map((turn) => {
      const apart = Math.abs(id / size - turn)
      return Math.min(apart, 1 - apart)
    })
    return [0, 1, 2, 3].sort((a, b) => (distances[a] as number) - (distances[b] as number))
  }
}

/** Places are told from so many stops before, at most: from then on they are the same wherever the user comes from. */
export const LOOKED_BACK = 256

/** The node of each place for a card; undefined where none is. */
export type CardPlaces = readonly (Id | undefined)[]

/**
 * The nodes that have cards beside the ring: the chosen one and those of the event. A node keeps its place while it is
 * in the event, and finds it again when it comes back, unless another one needed it.
 */
export function cardPlaces(
  frame: Frame<unknown>,
  chosen: Id | undefined,
  placesFor: PlacesFor = IN_COLUMN,
  focus: Focus = focusOf(frame),
): CardPlaces {
  const recording = frame.recording as Recording<unknown>
  const number = Math.floor(recording.placeOf(frame.cursor))
  const first = number - (number % LOOKED_BACK)
  let owners: CardPlaces = placesFor(0).map(() => undefined)
  const lastPlace = new Map<Id | undefined, number>()
  for (let stop = first; stop < number; stop++) {
    const earlier = recording.frame(recording.stopAt(stop), frame.foretells)
    owners = placed(owners, nodesOf(earlier, chosen), placesFor, lastPlace)
    for (const [place, id] of owners.entries()) lastPlace.set(id, place)
  }
  const ids = nodesOf(frame, chosen, focus)
  return placed(owners, ids, placesFor, lastPlace).map((id) => (id !== undefined && ids.includes(id) ? id : undefined))
}

function nodesOf(frame: Frame<unknown>, chosen: Id | undefined, focus = focusOf(frame)): Id[] {
  const inEvent = focus.nodes as readonly Id[]
  const hasChosen = chosen !== undefined && frame.status(chosen) !== undefined
  return [...new Set(hasChosen ? [chosen, ...inEvent] : inEvent)].slice(0, MOST)
}

/**
 * Who had a place last owns it. The others take their former place if its owner is away, else the best place that
 * nobody owns, else the best one whose owner is away.
 */
function placed(
  before: CardPlaces,
  ids: readonly Id[],
  placesFor: PlacesFor,
  lastPlace: ReadonlyMap<Id | undefined, number>,
): CardPlaces {
  const owners = [...before]
  for (const id of ids) {
    if (owners.includes(id)) continue
    const free = placesFor(id).filter((place) => !ids.includes(owners[place] as Id))
    const place =
      free.find((one) => one === lastPlace.get(id)) ?? free.find((one) => owners[one] === undefined) ?? free[0]
    if (place !== undefined) owners[place] = id
  }
  return owners
}
