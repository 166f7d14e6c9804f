import {
  createPropertySuite,
  type PropertySuite,
  type PropertyVerdict,
  verdictFromOffenders,
} from '../../engine/checker/property.ts'
import { createOperationSummarizer, putInInvocationOrder } from '../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { getOrCompute } from '../collections.ts'
import type { TiersNodeState, TiersRequest, TiersResponse } from './messages.ts'

export const getTiersRequest = ({ description }: UserOperation): TiersRequest => description as TiersRequest
export const getTiersResponse = ({ result }: UserOperation): TiersResponse | undefined =>
  result as TiersResponse | undefined

/** The operations that the checks need. Except for the updates, each list is in invocation order. */
interface OperationSummary {
  readonly pending: Map<number, UserOperation>
  readonly incomplete: UserOperation[]
  readonly stale: UserOperation[]
  /** For each page, the confirmed updates and the highest version among them. */
  readonly confirmed: Map<TiersRequest['key'], { readonly updates: UserOperation[]; version: number }>
}

const summarizeOperations = createOperationSummarizer<OperationSummary>(
  () => ({ pending: new Map(), incomplete: [], stale: [], confirmed: new Map() }),
  ({ pending, incomplete, stale, confirmed }, operation) => {
    if (operation.returned_us === undefined) pending.set(operation.id, operation)
    else pending.delete(operation.id)
    const response = getTiersResponse(operation)
    if ((response?.missing ?? 0) > 0) putInInvocationOrder(incomplete, operation)
    if (wasPageJudgedStale(operation)) putInInvocationOrder(stale, operation)
    const { do: verb, key } = getTiersRequest(operation)
    if (verb !== 'update' || response?.missing !== 0) return
    const ofPage = getOrCompute(confirmed, key, () => ({ updates: [], version: 0 }))
    ofPage.updates.push(operation)
    ofPage.version = Math.max(ofPage.version, response.version ?? 0)
  },
)

/**
 * Whether a returned page is stale. It is stale if an update had been confirmed before the page was requested, and some
 * part of the page is older than that update.
 */
export function didPageMissConfirmedUpdate(page: UserOperation, { operations }: World<TiersNodeState>): boolean {
  const { do: verb, key } = getTiersRequest(page)
  const version = getTiersResponse(page)?.version ?? null
  if (verb !== 'request' || version === null) return false
  const confirmed = summarizeOperations(operations).confirmed.get(key)
  if (confirmed === undefined || confirmed.version <= version) return false
  const missed = confirmed.updates.findLast(
    (update) => (update.returned_us as number) <= page.invoked_us && (getTiersResponse(update)?.version ?? 0) > version,
  )
  return missed !== undefined
}

export const wasPageJudgedStale = ({ judgement }: UserOperation): boolean => judgement === true

const holdsIfNone = (operations: readonly UserOperation[]): PropertyVerdict =>
  verdictFromOffenders([...new Set(operations.map(({ node }) => node))])

export const tiersProperties: PropertySuite<TiersNodeState> = createPropertySuite(
  (world: World<TiersNodeState>) => summarizeOperations(world.operations),
  [
    {
      name: 'AllAnswered',
      label: 'Every request gets a reply',
      meaning: 'Users have received a reply to every read and every update that they sent.',
      kind: 'eventually',
      check: ({ pending }) => holdsIfNone([...pending.values()]),
    },
    {
      name: 'AnswersComplete',
      label: 'Replies are complete',
      meaning: 'Every page is returned with all of its parts, and every update gets the acknowledgments that it needs.',
      kind: 'always',
      isViolationPermanent: true,
      check: ({ incomplete }) => holdsIfNone(incomplete),
    },
    {
      name: 'NoStaleAnswer',
      label: 'No stale reads',
      meaning: 'A page always includes every update that was confirmed before the page was requested.',
      kind: 'always',
      isViolationPermanent: true,
      check: ({ stale }) => holdsIfNone(stale),
    },
  ],
)
