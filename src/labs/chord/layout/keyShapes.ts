import type { ChordCommand, ChordKeyValueStore, ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import { keysTransferredByMessage } from '../../../protocols/chord/state.ts'
import { type DhtId, inHalfOpenInterval } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import {
  clockwiseAngle,
  type RingLayout,
  ringAngleAtId,
  ringPointAtAngle,
  ringPointAtId,
} from '../../../scene/graphics/ringGeometry.ts'
import { keyRangeBandSvgPath } from '../../dht/ring/ringSizes.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import { findOpeningRequest } from '../model/lookupDistances.ts'
import { getKeyRangeStart, listStoredRingKeys } from '../model/ringSnapshot.ts'
import type { ShadedInterval } from '../model/stepInterval.ts'
import type { RingNodeShape, RingWithPositionedNodes } from './nodeShapes.ts'
import type { RingViewport } from './ringViewport.ts'

/** The arc of the ring that a node owns. */
export interface KeyRangeArc {
  readonly owner: DhtId
  readonly path: string
  /**
   * `a` and `b` are two alternating grays. `selected` is the selected node's range, and `moving` is a range that
   * changes its owner.
   */
  readonly tone: 'a' | 'b' | 'selected' | 'moving'
}

/** A key, drawn at its position on the ring, or just outside the node that would hide it. */
export interface RingKeyShape {
  readonly key: DhtId
  readonly at: Point
  /**
   * `target`: the current lookup searches for this key. `identifier`: a join or finger lookup searches for this
   * identifier, and no key is stored there. `inFlight`: a message carries the key to a new owner. `unavailable`: only
   * crashed nodes store the key. `faint`: the step is not about this key.
   */
  readonly tone: 'plain' | 'faint' | 'target' | 'identifier' | 'inFlight' | 'unavailable'
}

/** Lays out the key ranges of all visible nodes. */
export function layOutKeyRangeArcs(
  { snapshot, layout, visible }: RingViewport,
  selected: DhtId | undefined,
): KeyRangeArc[] {
  const arcs: KeyRangeArc[] = []
  // Alternate the grays over all nodes that own a range, including hidden nodes, so that the colors do not depend on
  // the viewport.
  let dark = false
  const shown = new Set(visible)
  snapshot.ids.forEach((owner, index) => {
    const start = getKeyRangeStart(snapshot, index)
    if (start === undefined) return
    dark = !dark
    const tone = owner === selected ? 'selected' : dark ? 'b' : 'a'
    if (shown.has(index)) arcs.push({ owner, path: keyRangeBandSvgPath(layout, start, owner), tone })
  })
  return arcs
}

/** The identifier that a lookup searches for. */
interface ChordLookupTarget {
  readonly key: DhtId
  /** True for a user's key. False for an identifier that a join or finger lookup searches for. */
  readonly isKey: boolean
}

/**
 * Returns the target of the query in the next or last message, or undefined if that message has no query. If a user's
 * request overlaps with other work, the last message counts, because the sentence is about it.
 */
export function findChordLookupTarget({ nextArrival, lastStep }: DisplayedStepDetails): ChordLookupTarget | undefined {
  const messages = [nextArrival, lastStep].filter((step) => step?.messageId != null)
  const [first, last] = messages.map((step) => getChordQueryFromMessage(step?.input))
  const query = last && last.operation !== first?.operation ? last : first
  return query && { key: query.key, isKey: query.do !== 'finger' && query.do !== 'join' }
}

/** A ring with at most this many keys highlights all of them, unless a lookup is running. */
const FEW_KEYS = 3

/** Lays out the keys on the ring. If a canvas draws the ring, returns only the lookup target. */
export function layOutRingKeys(
  { frame, focus, snapshot, layout, usesCanvas, nodes }: RingWithPositionedNodes,
  interval: ShadedInterval | undefined,
): RingKeyShape[] {
  // A node that owns the key answers its own request without any message.
  const command = frame.last?.kind === 'command' ? (frame.last.input as ChordCommand) : undefined
  const request = findOpeningRequest(frame) ?? (command && 'key' in command ? command : undefined)
  const target = request ? { key: request.key, isKey: true } : findChordLookupTarget(focus)

  const tones = new Map<DhtId, RingKeyShape['tone']>()
  if (!usesCanvas) {
    const mark = (store: ChordKeyValueStore, tone: RingKeyShape['tone']) => {
      for (const key in store) tones.set(Number(key), tone)
    }
    for (const [i, store] of snapshot.stores.entries()) if (snapshot.statuses[i] === 'down') mark(store, 'unavailable')
    const stored = listStoredRingKeys(snapshot)
    const [before, after] = [focus.lastStep?.before, focus.lastStep?.after] as (ChordState | undefined)[]
    const isReceived = (key: DhtId) => after?.keys[key] !== before?.keys[key]
    // An interval that a request only passes over says nothing about the keys in it.
    const isInStep = (key: DhtId) =>
      interval
        ? !interval.isMissed && inHalfOpenInterval(key, interval.from, interval.to)
        : isReceived(key) || stored.length <= FEW_KEYS

    for (const key of stored) tones.set(key, !target?.isKey && isInStep(key) ? 'plain' : 'faint')
    for (const { message } of frame.inFlight) mark(keysTransferredByMessage(message as ChordMessage), 'inFlight')
  }
  if (target?.isKey) tones.set(target.key, 'target')
  else if (target && !tones.has(target.key) && frame.status(target.key) === undefined)
    tones.set(target.key, 'identifier')
  return Array.from(tones, ([key, tone]) => ({ key, tone, at: placeKeyBesideNodes(layout, nodes, key) }))
}

/** Returns a key's position on the ring, or a point nearby if a node would hide the key. */
export function placeKeyBesideNodes(layout: RingLayout, nodes: readonly RingNodeShape[], key: DhtId): Point {
  const onRing = ringPointAtId(layout, key)
  const clearance = 6
  const node = nodes.find(
    ({ at, radius, hasLabelInside }) => hasLabelInside && distance(at, onRing) < radius + clearance,
  )
  if (!node) return onRing
  const depth = node.radius + clearance - distance(node.at, onRing)
  // A key that only touches a node slides along the ring, and a key below the node moves outside the ring.
  if (depth > clearance) return ringPointAtId(layout, key, node.radius + clearance)
  const direction = clockwiseAngle(layout, node.id, key) < Math.PI ? 1 : -1
  return ringPointAtAngle(layout, ringAngleAtId(layout, key) + (direction * depth) / layout.radius)
}

/** Returns half the width of a key's diamond. The diamonds are smaller on a ring with many keys. */
export const keyDiamondRadius = (keyCount: number): number => (keyCount > 80 ? 3 : 6)
