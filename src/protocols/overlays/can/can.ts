import type { Id } from '../../dht/identifiers.ts'
import { ascending } from '../../dht/identifiers.ts'
import { askToJoin, forward, queryTimedOut, setOut } from '../forwarding.ts'
import type { Overlay } from '../overlay.ts'
import { NONE, newPeer } from '../peer.ts'
import type { Rules } from '../rules.ts'
import { canForwarder, handOnKeys, zoneGiven } from './join.ts'
import { canListing } from './listing.ts'
import { neighbourIds, updated } from './neighbours.ts'
import { beginSurvey, surveyAnswered, surveyed, surveyTimedOut, takeOver } from './repair.ts'
import { canHop } from './routing.ts'
import type { CanState, Holding, Neighbour } from './state.ts'
import { anyOverlap, halvesFor, pointOf, sameZones, type Zone } from './zones.ts'
import { ZoneTree } from './zoneTree.ts'

/**
 * CAN (Ratnasamy et al. 2001): a key is a point in a coordinate space and belongs to the node whose zone contains that
 * point.
 */
export const can: Overlay<CanState> = {
  title: 'CAN',
  listing: canListing,
  properties: ['ZonesTile', 'NeighboursAgree'],
  router: { nextHop: canHop, waits: true, remembersDead: true },
  readsAnyReplica: false,
  parameters: ({ dimensions }) => ({ dimensions: `d = ${dimensions}` }),
  initialState: (rules) => ({ ...newPeer(rules), zones: NONE, neighbours: NONE }),
  computeStates: computed,
  startTask: (n, errand, ctx) => setOut(canForwarder, n, errand, ctx),
  join: askToJoin,
  repair: beginSurvey,
  receive(n, message, from, ctx) {
    switch (message.kind) {
      case 'zone':
        return zoneGiven(n, message, from, ctx)
      case 'update':
        updated(n, message, from, ctx)
        return handOnKeys(n, ctx, message.view.zones)
      case 'survey':
        return surveyed(n, message, from, ctx)
      case 'view':
        return surveyAnswered(n, message, from, ctx)
      case 'takeover':
        return takeOver(n, message, from, ctx)
      default:
        return forward(canForwarder, n, message, from, ctx)
    }
  },
  onTimeout(n, waiting, ctx) {
    if (waiting.for === 'hop' || waiting.for === 'answer') queryTimedOut(canForwarder, n, waiting, ctx)
    else surveyTimedOut(n, waiting, ctx)
  },
  contacts: neighbourIds,
  tables: (n) => ({ zones: n.zones, neighbours: neighbourIds(n) }),
  groundTruthInput: (n) => n.zones,
  groundTruth(members, rules) {
    const tree = ZoneTree.of(
      Array.from(members, ([id, { zones }]) => ({ id, zones })),
      rules.dimensions,
    )
    return {
      ownerOf: (key) => ascending(tree.findOwnedZone(pointOf(key, rules))?.holders ?? NONE)[0],
      violationsAt(n, self) {
        const isUntiled = tree
          .findAdjacent(n.zones)
          .some(
            ({ zone, holders }) =>
              holders.length === 0 || (holders.some((id) => id !== self) && anyOverlap(n.zones, [zone])),
          )
        const knowsAll = neighbourIds(n).join() === tree.findNeighbors({ id: self, zones: n.zones }).join()
        const agrees =
          knowsAll && n.neighbours.every(({ id, zones }) => sameZones(zones, members.get(id)?.zones ?? NONE))
        return [isUntiled && 'ZonesTile', !agrees && 'NeighboursAgree']
      },
    }
  },
}

/** Computes the zones and neighbors that result when the nodes join in the given order. */
function* computed(ids: readonly Id[], rules: Rules): Generator<readonly [Id, CanState]> {
  const tree = ZoneTree.of([], rules.dimensions)
  const holdings = new Map<Id, Holding>()
  const give = (id: Id, zone: Zone) => {
    tree.getOrCreateSubtree(zone).holders.push(id)
    holdings.set(id, { id, zones: Object.freeze([zone]) })
  }
  for (const id of ids) {
    const point = pointOf(id, rules)
    const part = tree.findOwnedZone(point)
    if (part === undefined) give(id, tree.zone)
    else {
      const [given, kept] = halvesFor(part.zone, point)
      give(part.holders.pop() as Id, kept)
      give(id, given)
    }
  }
  const views = new Map<Id, Neighbour>()
  for (const [id, holding] of holdings) {
    views.set(id, {
      id,
      zones: holding.zones,
      version: 0,
      neighbours: tree.findNeighbors(holding).map((other) => holdings.get(other) as Holding),
    })
  }
  for (const { id, zones, neighbours } of views.values()) {
    yield [
      id,
      {
        ...newPeer(rules),
        isMember: true,
        zones,
        neighbours: Object.freeze(neighbours.map((other) => views.get(other.id) as Neighbour)),
      },
    ]
  }
}
