import type { World } from '../../../engine/kernel/world.ts'
import type { QuorumRequest } from '../messages.ts'
import { quorumOfRequest } from '../settings.ts'
import { type QuorumLevel, totalVotesOf } from '../votes.ts'
import type { QuorumSearchTraits } from './scenarioTraits.ts'

/**
 * Returns the reason why the settings and actions of a scenario guarantee a property in every run, even with lost
 * messages and crashes. Returns undefined if only a search can tell. The traits must be those of a strict quorum.
 */
export function findQuorumGuarantee(property: string | undefined, traits: QuorumSearchTraits): string | undefined {
  const { quorum, isMonotonic } = traits
  const waitsForQuorum = quorum.unreachable !== 'answerLocal'
  switch (property) {
    case 'NoInventedValues':
      return 'Only a write creates a value. Replicas and reads only copy existing values.'
    case 'EveryPutOnWReplicas':
      if (!waitsForQuorum || !isMonotonic || quorum.code.formOf('put.wait') !== undefined) return undefined
      return 'A write succeeds only after W replicas have stored it, and in this scenario a replica replaces a value only with a newer value.'
    case 'SetsOverlap':
      if (!waitsForQuorum || smallestQuorum('put', traits) + smallestQuorum('get', traits) <= totalVotesOf(quorum))
        return undefined
      return quorum.votes === undefined
        ? 'W + R > N for all writes and reads in this scenario, so every read quorum overlaps every write quorum.'
        : 'W + R exceeds the total number of votes, so every read quorum overlaps every write quorum.'
    default:
      return undefined
  }
}

/** Returns the fewest votes that a put or a get of the scenario waits for. */
function smallestQuorum(verb: 'put' | 'get', { quorum, actions }: QuorumSearchTraits): number {
  const levels = actions
    .filter((action) => action.do === verb)
    .map((action) => (verb === 'put' ? action.w : action.r) as QuorumLevel | undefined)
  return Math.min(...[...new Set([undefined, ...levels])].map((level) => quorumOfRequest(verb, level, quorum).awaited))
}

/**
 * Whether all gets of the scenario have returned. From then on, no property of reads can become false: any put that is
 * still to return can be ordered after all gets.
 */
export function haveAllGetsReturned({ operations }: World<unknown>, getCount: number): boolean {
  const returned = operations.filter(
    ({ description, returned_us }) => returned_us !== undefined && (description as QuorumRequest).do === 'get',
  )
  return returned.length === getCount
}
