import { callSegment, changeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import type { Message, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { expect, NONE, type Waiting, waitsFor } from '../peer.ts'
import { runs } from '../rules.ts'
import { me, nodesInShort, nodesInWords, silence, tellLate } from '../words.ts'
import { handOnKeys } from './join.ts'
import { forgetReplaced, hear, neighbourIds, sendUpdate, setNeighbours, setZones, viewOf } from './neighbours.ts'
import type { CanState, Holding, Survey } from './state.ts'
import { anyOverlap, anyTouch, merged, volumeOf, zoneText } from './zones.ts'
import { ZoneTree } from './zoneTree.ts'

/**
 * Starts a repair (Ratnasamy et al. 2001, section 2.3). A node that finds an unowned area next to it runs an expanding
 * ring search for the live nodes around that area. Each unowned zone goes to its neighbor with the smallest volume.
 *
 * The paper selects that neighbor with timers proportional to volume. Here the searching node knows all volumes and
 * selects the neighbor directly.
 */
export function beginSurvey(n: CanState, besides: readonly Id[], ctx: PeerContext, turns = 0): void {
  const hearsay = n.neighbours.flatMap(({ neighbours }) => neighbours)
  n.upkeep = Object.freeze({
    asked: [idOf(ctx)],
    alive: NONE,
    dead: NONE,
    hearsay,
    besides,
    hasRival: false,
    turns,
    vacant: NONE,
  })
  ctx.explain?.({
    line: 'repair.probe',
    says: say`${me(ctx)} runs repair() to check that its neighbors are alive`,
  })
  probe(n, [...neighbourIds(n), ...besides], 'repair.probe', ctx)
  widen(n, ctx)
}

const surveyOf = (n: CanState): Survey => n.upkeep as Survey

function note(n: CanState, found: Partial<Survey>): void {
  n.upkeep = Object.freeze({ ...surveyOf(n), ...found })
}

function probe(n: CanState, ids: readonly Id[], line: string, ctx: PeerContext): void {
  const ring = [...new Set(ids)]
  if (ring.length === 0) return
  const view = viewOf(n)
  note(n, { asked: [...surveyOf(n).asked, ...ring] })
  for (const id of ring) ctx.send(id, { kind: 'survey', view, request: expect(n, id, { for: 'probe' }, ctx) })
  ctx.explain?.({
    line,
    value: nodesInShort(ring),
    sends: say`sends a ${callSegment('probe')} to ${nodesInWords(ring)}${line === 'repair.ring' ? ' farther away' : ''}`,
  })
}

function reply(n: CanState, to: Id, request: number, ctx: PeerContext): void {
  ctx.send(to, { kind: 'view', view: viewOf(n), isRepairing: n.upkeep !== undefined, request })
}

export function surveyed(n: CanState, { view, request }: Message<'survey'>, from: Id, ctx: PeerContext): void {
  if (!hear(n, from, view, ctx)) ctx.announce?.({ routine: true })
  reply(n, from, request, ctx)
  ctx.explain?.({ sends: say`replies with its own zones and neighbors` })
}

export function surveyAnswered(
  n: CanState,
  { view, isRepairing, request }: Message<'view'>,
  from: Id,
  ctx: PeerContext,
): void {
  const waiting = endWait(n, request, ctx)
  if (waiting === undefined) return tellLate(from, 'repair.probe', ctx)
  const { alive, hearsay, hasRival, dead } = surveyOf(n)
  const { requests, zones } = n
  const isNews = hear(n, from, view, ctx)
  note(n, {
    alive: [...alive.filter(({ id }) => id !== from), { id: from, zones: view.zones }],
    hearsay: [...hearsay, ...view.neighbours],
    hasRival: hasRival || (isRepairing && from < idOf(ctx)),
  })
  if (waiting.for === 'takeover') fill(n, ctx)
  else widen(n, ctx)
  const hasMended = n.zones !== zones || (n.upkeep === undefined && dead.length > 0)
  if (!isNews && !hasMended && n.requests === requests) ctx.announce?.({ routine: true })
}

export function surveyTimedOut(n: CanState, waiting: Waiting, ctx: PeerContext): void {
  const { alive, dead, besides, turns } = surveyOf(n)
  if (waiting.for === 'turn') return beginSurvey(n, besides, ctx, turns + 1)
  note(n, { dead: [...dead, waiting.to], alive: alive.filter(({ id }) => id !== waiting.to) })
  ctx.explain?.({ line: 'repair.probe', value: `${waiting.to} timed out`, says: silence(waiting.to, ctx) })
  widen(n, ctx)
}

const holdingsKnown = (n: CanState, ctx: PeerContext): Holding[] => [
  { id: idOf(ctx), zones: n.zones },
  ...surveyOf(n).alive,
]

/**
 * Once all probes of a ring have been answered or timed out, probes the next ring: the reported nodes that border this
 * node or lie in the unowned area.
 */
function widen(n: CanState, ctx: PeerContext): void {
  if (waitsFor(n, 'probe')) return
  const { asked, besides, hasRival, turns } = surveyOf(n)
  const hole = ZoneTree.of(holdingsKnown(n, ctx), n.rules.dimensions).findVacantArea(n.zones)
  if (hole.length > 0 && hasRival) {
    // Two nodes that repair the same area would assign its zones twice, so this node waits. Each wait is longer,
    // because repairing a large area takes time.
    expect(n, idOf(ctx), { for: 'turn' }, ctx, 4 * (turns + 1) ** 2)
    return ctx.explain?.({
      line: 'repair.wait',
      says: say`It waits, because another node is repairing the same area`,
    })
  }
  const done = new Set(asked)
  const hearsay = surveyOf(n).hearsay.filter(({ id }) => !done.has(id))
  const ring = hearsay.filter(({ zones }) => besides.length > 0 || anyTouch(zones, n.zones) || anyOverlap(zones, hole))
  note(n, { hearsay, vacant: ring.length === 0 && runs(n.rules, 'repair.takeover') ? hole : NONE })
  if (ring.length > 0)
    probe(
      n,
      ring.map(({ id }) => id),
      'repair.ring',
      ctx,
    )
  else fill(n, ctx)
}

/** Assigns the vacant zones one at a time, from the edge of the unowned area inward. */
function fill(n: CanState, ctx: PeerContext): void {
  const { vacant, dead } = surveyOf(n)
  const [zone, ...later] = vacant
  if (zone === undefined) return end(n, ctx)
  note(n, { vacant: later })
  const around = holdingsKnown(n, ctx).filter(({ zones }) => anyTouch(zones, [zone]))
  const [heir] = around.toSorted((a, b) => volumeOf(a.zones) - volumeOf(b.zones) || a.id - b.id)
  const vacancy = { zone, around: around.map(({ id }) => id), dead }
  if (heir === undefined) return fill(n, ctx)
  ctx.send(heir.id, { kind: 'takeover', vacancy, request: expect(n, heir.id, { for: 'takeover' }, ctx) })
  ctx.explain?.({
    line: 'repair.takeover',
    value: `${heir.id}`,
    says:
      heir.id === ctx.self
        ? say`But zone ${zoneText(zone)} has no owner, so ${nodesInWords([heir.id])}, its smallest neighbor, will take over`
        : say`But zone ${zoneText(zone)} has no owner, so its smallest neighbor, ${nodesInWords([heir.id])}, is asked to take over`,
  })
}

export function takeOver(n: CanState, { vacancy, request }: Message<'takeover'>, from: Id, ctx: PeerContext): void {
  const { zone, around, dead } = vacancy
  const live = n.neighbours.filter(({ id }) => !dead.includes(id))
  if ([n, ...live].some(({ zones }) => anyOverlap(zones, [zone]))) {
    ctx.explain?.({
      line: 'takeover.take',
      says: say`${me(ctx)} does not take over zone ${zoneText(zone)}, because that zone already has an owner`,
    })
  } else {
    setZones(n, merged(n.zones, zone))
    forgetReplaced(n, dead, [zone])
    ctx.announce?.({
      line: 'takeover.take',
      says: say`${me(ctx)} ${changeSegment('takes over')} the zone ${zoneText(zone)}`,
      milestone: milestones.takeOverZone(idOf(ctx)),
    })
    sendUpdate(n, [...live.map(({ id }) => id), ...around], 'takeover.update', ctx, { dead })
  }
  if (from !== ctx.self) reply(n, from, request, ctx)
  else if (endWait(n, request, ctx) !== undefined) fill(n, ctx)
}

function end(n: CanState, ctx: PeerContext): void {
  const { dead } = surveyOf(n)
  delete n.upkeep
  const gone = neighbourIds(n).filter((id) => dead.includes(id))
  if (gone.length > 0 && runs(n.rules, 'repair.forget')) {
    setNeighbours(
      n,
      n.neighbours.filter(({ id }) => !gone.includes(id)),
    )
    ctx.explain?.({
      line: 'repair.forget',
      value: nodesInShort(gone),
      says: say`It ${changeSegment('removes')} ${nodesInWords(gone)} from its neighbors`,
    })
  }
  handOnKeys(n, ctx)
}
