import { keySegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { isSameData } from '../../engine/record/difference.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorsOf } from '../chord/state.ts'
import type { Answer } from '../dht/answers.ts'
import type { Id } from '../dht/identifiers.ts'
import { type AnyRole, around, type Neighbours, type StackContext, withoutMilestones } from './handovers.ts'
import { CHORD, QUORUM, STORE } from './names.ts'

export const neighboursOf = (n: ChordState): Neighbours =>
  Object.freeze({ predecessor: n.predecessor, successors: successorsOf(n) })

/**
 * Creates the Chord role of the stack, which stores no data. It finds a key's owner, and the owner returns the key's
 * replicas: itself and its successors.
 */
export function ringRole(lab: AnyRole, copies: number, machineOf: (id: Id) => string): AnyRole {
  return around<ChordState>(lab, (n, { input, request, runOriginal }, ctx) => {
    if (request?.do === 'introduce') return introduce(n, request.key, copies, ctx)
    const before = neighboursOf(n)
    const sought: Id | undefined = request?.do === 'lookup' ? request.key : Object(input).query?.key
    runOriginal({
      ...withoutMilestones(ctx),
      reply(operation, answer) {
        const { owner } = answer as Answer
        ctx.reply(operation, answer)
        if (owner !== null && sought !== undefined) ctx.handOver(CHORD, owner, { do: 'introduce', key: sought })
      },
    })
    const after = neighboursOf(n)
    if (!isSameData(before, after)) ctx.handOver(QUORUM, machineOf(ctx.self as Id), { do: 'neighbours', ...after })
    else if (sought === undefined) ctx.announce?.({ routine: true })
  })
}

function introduce(n: ChordState, id: Id, copies: number, ctx: StackContext): void {
  const nodes = [...new Set([ctx.self as Id, ...successorsOf(n)])].slice(0, copies)
  ctx.handOver(QUORUM, STORE, { do: 'placed', key: id, nodes })
  ctx.explain?.({
    line: 'introduce.name',
    value: nodes.join(', '),
    says: say`Node ${nodeSegment(ctx.self)} is responsible for ${keySegment(id)}`,
    sends: say`tells the store client that the replicas are on ${nodes.join(', ')}`,
  })
}
