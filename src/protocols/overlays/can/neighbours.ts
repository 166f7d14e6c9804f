import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { idOf } from '../../dht/requests.ts'
import type { Message, OverlayMessage, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { NONE } from '../peer.ts'
import { me, nodesInWords } from '../words.ts'
import type { CanState, Holding, Neighbour, View } from './state.ts'
import { anyOverlap, anyTouch, carved, halves, sameZones, type Zone } from './zones.ts'

export const neighbourIds = (n: CanState): Id[] => n.neighbours.map(({ id }) => id)

export const viewOf = ({ zones, version = 0, neighbours }: CanState): View => ({
  zones,
  version,
  neighbours: neighbours.map(({ id, zones }) => ({ id, zones })),
})

/** Sets the node's neighbors to the candidates whose zones touch its own. */
export function setNeighbours(n: CanState, candidates: readonly Neighbour[]): void {
  n.neighbours = Object.freeze(candidates.filter(({ zones }) => anyTouch(zones, n.zones)).sort((a, b) => a.id - b.id))
}

export function setZones(n: CanState, zones: readonly Zone[], candidates = n.neighbours): void {
  n.zones = Object.freeze(zones)
  n.version = (n.version ?? 0) + 1
  setNeighbours(n, candidates)
}

export function sendUpdate(
  n: CanState,
  to: readonly Id[],
  line: string,
  ctx: PeerContext,
  more?: Pick<Message<'update'>, 'dead' | 'corrects'>,
): void {
  const others = [...new Set(to)].filter((id) => id !== ctx.self)
  if (others.length === 0) return
  const message: OverlayMessage = { kind: 'update', view: viewOf(n), ...more }
  for (const id of others) ctx.send(id, message)
  ctx.explain?.({ line, sends: say`sends an ${callSegment('update')} to ${nodesInWords(others)}` })
}

/** Removes the dead neighbors whose zones overlap `zones`, which now have a live owner. */
export function forgetReplaced(n: CanState, dead: readonly Id[], zones: readonly Zone[]): void {
  if (dead.length > 0)
    setNeighbours(
      n,
      n.neighbours.filter((one) => !(dead.includes(one.id) && anyOverlap(one.zones, zones))),
    )
}

/** Records another node's zones and resolves any overlap with this node's zones. Returns whether anything changed. */
export function hear(n: CanState, from: Id, view: View, ctx: PeerContext): boolean {
  const known = n.neighbours.find(({ id }) => id === from)
  const latest = known !== undefined && known.version > view.version ? known : { id: from, ...view }
  setNeighbours(n, [...n.neighbours.filter((one) => one !== known), latest])
  const kept = zonesKept({ id: idOf(ctx), zones: n.zones }, latest)
  if (!sameZones(kept, n.zones)) {
    const told = neighbourIds(n)
    setZones(n, kept)
    ctx.announce?.({
      says: say`${me(ctx)} ${changeSegment('gives up')} the area that node ${nodeSegment(from)} also owns`,
      milestone: milestones.yieldZone(idOf(ctx), from),
    })
    sendUpdate(n, told, 'update.yield', ctx)
    return true
  }
  const abuts = n.neighbours.includes(latest)
  const isNews = known === undefined ? abuts : !sameZones(known.zones, latest.zones)
  const news = known === undefined ? 'gets a new neighbor,' : abuts ? 'records the new zones of' : 'no longer borders'
  ctx.explain?.({
    line: 'update.neighbour',
    value: `${from}`,
    outcome: abuts,
    says: isNews
      ? say`${me(ctx)} ${changeSegment(news)} node ${nodeSegment(from)}`
      : say`${me(ctx)} checks the zones of node ${nodeSegment(from)}: no change`,
  })
  return isNews
}

/**
 * Returns the zones that `own` keeps. Two nodes can own the same area after one of them was wrongly marked dead. The
 * smaller zone stays intact. If the zones are equal, a node that has other zones gives up this zone; if neither has
 * others, they split it. So no node is left without a zone.
 */
function zonesKept(own: Holding, other: Holding): readonly Zone[] {
  return other.zones.reduce(
    (zones, theirs) =>
      zones.flatMap((zone) => {
        if (zone.code !== theirs.code) return zone.code.length < theirs.code.length ? carved(zone, theirs) : [zone]
        const isTheirOnly = other.zones.length === 1
        if (zones.length > 1) return isTheirOnly || own.id > other.id ? [] : [zone]
        return isTheirOnly || own.id > other.id ? [halves(zone)[own.id < other.id ? 0 : 1]] : [zone]
      }),
    own.zones,
  )
}

/**
 * Handles an update from another node. If both nodes changed their zones concurrently, they correct each other's
 * information.
 */
export function updated(
  n: CanState,
  { view, dead = NONE, corrects }: Message<'update'>,
  from: Id,
  ctx: PeerContext,
): void {
  const { version } = n
  forgetReplaced(n, dead, view.zones)
  hear(n, from, view, ctx)
  const believed = view.neighbours.find(({ id }) => id === ctx.self)
  const isMistaken = believed === undefined ? anyTouch(view.zones, n.zones) : !sameZones(believed.zones, n.zones)
  if (isMistaken && n.version === version) sendUpdate(n, [from], 'update.neighbour', ctx, { corrects: true })
  if (corrects === undefined) return
  const known = neighbourIds(n)
  const strangers = view.neighbours.filter(({ id, zones }) => !known.includes(id) && anyTouch(zones, n.zones))
  sendUpdate(
    n,
    strangers.map(({ id }) => id),
    'update.neighbour',
    ctx,
  )
}
