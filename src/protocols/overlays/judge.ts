import { errorSegment, nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { LiveWorld, UserOperation } from '../../engine/kernel/world.ts'
import type { Answer, Judgement, Question } from '../dht/answers.ts'
import type { Id } from '../dht/identifiers.ts'
import { censusOf } from './census.ts'
import type { Peer } from './peer.ts'

export interface OverlayJudgement extends Judgement {
  /**
   * The node that is really responsible for the key, computed from all live members. Null if no node is responsible.
   */
  readonly responsible: Id | null
}

export function judge({ description, result }: UserOperation, world: LiveWorld<Peer>): OverlayJudgement {
  const { owner, value } = result as Answer
  const { groundTruth, overlay } = censusOf(world)
  const responsible = groundTruth.ownerOf((description as Question).key) ?? null
  return {
    ok: owner !== null && (owner === responsible || (value !== null && overlay.readsAnyReplica)),
    responsible,
  }
}

/** Whether an answer names the wrong node. A failed lookup names no node, so it does not count as wrong. */
export const isWrong = ({ result, judgement }: UserOperation): boolean =>
  (judgement as Judgement | undefined)?.ok === false && (result as Answer).owner !== null

export function remark(operation: UserOperation): Sentence | undefined {
  if (!isWrong(operation)) return undefined
  const { responsible } = operation.judgement as OverlayJudgement
  return say`, which is ${errorSegment('wrong')}: ${responsible === null ? 'no live node' : say`node ${nodeSegment(responsible)}`} is responsible`
}
