import { changeSegment, keySegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { idOf } from '../../dht/requests.ts'
import type { Hop } from '../../dht/walk.ts'
import type { Message, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { type Errand, NONE, type Query } from '../peer.ts'
import { inDigits, sharedDigits } from '../prefix/digits.ts'
import { runs } from '../rules.ts'
import { keysInWords, me, sought } from '../words.ts'
import { type TapestryState, tapestryHop } from './routing.ts'

/**
 * Chooses a query's next hop. A publish leaves a pointer at this node. A get is redirected to the object's server at
 * the first pointer that it finds.
 */
export function towardsObject(n: TapestryState, { errand, origin, dead, path }: Query, ctx: PeerContext): Hop {
  const self = idOf(ctx)
  if (errand.do === 'get') {
    if (n.keys[errand.key] !== undefined) {
      ctx.explain?.({
        line: 'locate.here',
        says: say`${me(ctx)} is a server for ${keySegment(errand.key)}: it stores the object`,
      })
      return { next: self, owner: true }
    }
    const server = n.pointers[errand.key]?.find((id) => !dead.includes(id))
    if (server !== undefined) {
      ctx.announce?.({
        line: 'locate.pointer',
        value: `${server}`,
        says: say`${me(ctx)} has a pointer to node ${nodeSegment(server)}, the server of ${keySegment(errand.key)}`,
        milestone: milestones.findPointer(self),
      })
      return { next: server, owner: false }
    }
  }
  const hop = tapestryHop(n, self, errand.key, dead, path)
  if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
  const publishes = errand.do === 'put' || errand.do === 'republish'
  if (publishes && origin !== self && runs(n.rules, 'publish.pointer')) {
    point(n, errand.key, [origin])
    ctx.explain?.({
      line: 'publish.pointer',
      value: `${errand.key} → ${origin}`,
      says: say`It ${changeSegment('stores a pointer')} to node ${nodeSegment(origin)}`,
    })
  }
  return hop
}

function explainHop({ rules }: TapestryState, errand: Errand, { next, owner }: Hop, ctx: PeerContext): void {
  if (owner)
    return ctx.explain?.({
      line: 'route.deliver',
      says:
        errand.do === 'join'
          ? say`${me(ctx)}, the surrogate of ${sought(errand)}, sends its table`
          : say`${me(ctx)} is the root of ${sought(errand)}`,
    })
  const row = sharedDigits(idOf(ctx), next, rules)
  const wanted = inDigits(errand.key, rules).charAt(row)
  const found = inDigits(next, rules).charAt(row)
  ctx.explain?.({ line: 'route.level', value: `l = ${row}` })
  ctx.explain?.({ line: 'route.digit', value: wanted })
  if (found !== wanted) ctx.explain?.({ line: 'route.surrogate', value: found })
  ctx.explain?.({
    line: 'route.table',
    value: `${next}`,
    says:
      found === wanted
        ? say`${me(ctx)} picks node ${nodeSegment(next)}, its entry for digit ${wanted} in routing table row ${row}`
        : say`${me(ctx)} has no usable entry for digit ${wanted} in row ${row}, so it takes the next digit, ${found}`,
  })
}

function point(n: TapestryState, object: Id, servers: readonly Id[]): void {
  const known = n.pointers[object] ?? NONE
  const all = [...new Set([...servers, ...known])]
  if (all.join() !== known.join()) n.pointers = Object.freeze({ ...n.pointers, [object]: all })
}

/** Sends a new node the pointers of all objects whose route to the root now goes through that node. */
export function passPointers(n: TapestryState, newcomer: Id, ctx: PeerContext): void {
  const self = idOf(ctx)
  const objects = Object.keys({ ...n.pointers, ...n.keys })
    .map(Number)
    .filter((object) => tapestryHop(n, self, object, NONE, NONE).next === newcomer)
  if (objects.length === 0) return
  const serversOf = (object: Id) => [...(n.pointers[object] ?? NONE), ...(object in n.keys ? [self] : [])]
  ctx.send(newcomer, {
    kind: 'pointers',
    pointers: Object.fromEntries(objects.map((object) => [object, serversOf(object)])),
  })
  ctx.explain?.({ line: 'insert.pointers', sends: say`hands over pointers for ${keysInWords(objects)}` })
}

export function takePointers(n: TapestryState, { pointers }: Message<'pointers'>, from: Id, ctx: PeerContext): void {
  for (const [object, servers] of Object.entries(pointers)) point(n, Number(object), servers)
  ctx.explain?.({
    line: 'insert.pointers',
    says: say`${me(ctx)} ${changeSegment('stores the pointers')} for ${keysInWords(Object.keys(pointers).map(Number))}, received from node ${nodeSegment(from)}`,
  })
}
