import type { World } from '../../../engine/kernel/world.ts'
import type { QuorumRequest } from '../messages.ts'
import { quorumOfRequest } from '../settings.ts'
import { type QuorumLevel, totalVotesOf } from '../votes.ts'
import type { QuorumSearchTraits } from './scenarioTraits.ts'

/**
 * Returns the reason why the settings and actions of a scenario guarantee a property in every run, even with lost
 * messages and crashes. Returns undefined if only a search can tell.
 */
export function findQuorumGuarantee(property: string | undefined, traits: QuorumSearchTraits): string | undefined {
  const { quorum, isMonotonic } = traits
  if (quorum.scheme === 'leader') return undefined
  const waitsForQuorum = traits.isStrict && quorum.unreachable !== 'answerLocal'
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

/**
 * Returns the reason why no read can be stale, or undefined. Every get hears from a replica that has each completed put
 * or a newer version. With timestamps, "newer" must also agree with real time. That is certain for one writer, and for
 * puts that start during the search, whose clock advances after each put.
 */
export function findFreshReadsGuarantee(start: World<unknown>, traits: QuorumSearchTraits): string | undefined {
  const writers = new Set(traits.actions.filter((action) => action.do === 'put').map((action) => action.client))
  const hasPutStarted = start.operations.some(({ description }) => (description as QuorumRequest).do === 'put')
  const areVersionsOrdered =
    traits.quorum.versions === 'vectorClock' ||
    (!traits.hasAction('clockSkew') && (writers.size <= 1 || !hasPutStarted))
  const overlap = findQuorumGuarantee('SetsOverlap', traits)
  if (overlap === undefined || !traits.isMonotonic || traits.takesFirstResponse || !areVersionsOrdered) return undefined
  return `${overlap} Replicas keep the newest version, and a read returns the newest version in its quorum.`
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
