import {
  createPropertySuite,
  createVerdictFromViolations,
  type PropertySuite,
  type PropertyVerdict,
} from '../../engine/checker/property.ts'
import { createOperationSummarizer, upsertInInvocationOrder } from '../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { getOrCompute } from '../collections.ts'
import type { WebTiersNodeState, WebTiersRequest, WebTiersResponse } from './messages.ts'

export const getWebTiersRequest = ({ description }: UserOperation): WebTiersRequest => description as WebTiersRequest
export const getWebTiersResponse = ({ result }: UserOperation): WebTiersResponse | undefined =>
  result as WebTiersResponse | undefined

/** The operations that the checks need. Except for the updates, each list is in invocation order. */
interface OperationSummary {
  readonly pending: Map<number, UserOperation>
  readonly incomplete: UserOperation[]
  readonly stale: UserOperation[]
  /** For each page, the confirmed updates and the highest version among them. */
  readonly confirmed: Map<WebTiersRequest['key'], { readonly updates: UserOperation[]; version: number }>
}

const summarizeOperations = createOperationSummarizer<OperationSummary>(
  () => ({ pending: new Map(), incomplete: [], stale: [], confirmed: new Map() }),
  ({ pending, incomplete, stale, confirmed }, operation) => {
    if (operation.returned_us === undefined) pending.set(operation.id, operation)
    else pending.delete(operation.id)
    const response = getWebTiersResponse(operation)
    if ((response?.missing ?? 0) > 0) upsertInInvocationOrder(incomplete, operation)
    if (wasStaleRead(operation)) upsertInInvocationOrder(stale, operation)
    const { do: verb, key } = getWebTiersRequest(operation)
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
export function isReadOlderThanConfirmedUpdate(page: UserOperation, { operations }: World<WebTiersNodeState>): boolean {
  const { do: verb, key } = getWebTiersRequest(page)
  const version = getWebTiersResponse(page)?.version ?? null
  if (verb !== 'request' || version === null) return false
  const confirmed = summarizeOperations(operations).confirmed.get(key)
  if (confirmed === undefined || confirmed.version <= version) return false
  const missed = confirmed.updates.findLast(
    (update) =>
      (update.returned_us as number) <= page.invoked_us && (getWebTiersResponse(update)?.version ?? 0) > version,
  )
  return missed !== undefined
}

export const wasStaleRead = ({ judgement }: UserOperation): boolean => judgement === true

const holdsIfNone = (operations: readonly UserOperation[]): PropertyVerdict =>
  createVerdictFromViolations(distinctItems(operations.map(({ node }) => node)))

export const webTiersProperties: PropertySuite<WebTiersNodeState> = createPropertySuite(
  (world: World<WebTiersNodeState>) => summarizeOperations(world.operations),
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
      violationLabel: 'A reply is incomplete',
      meaning: 'Every page is returned with all of its parts, and every update gets the acknowledgments that it needs.',
      kind: 'always',
      isViolationPermanent: true,
      check: ({ incomplete }) => holdsIfNone(incomplete),
    },
    {
      name: 'NoStaleAnswer',
      label: 'No stale reads',
      violationLabel: 'A read is stale',
      meaning: 'A page always includes every update that was confirmed before the page was requested.',
      kind: 'always',
      isViolationPermanent: true,
      check: ({ stale }) => holdsIfNone(stale),
    },
  ],
)
