import {
  createPropertySuite,
  type PropertySuite,
  type PropertyVerdict,
  verdictFromOffenders,
} from '../../engine/checker/property.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { TiersNodeState, TiersRequest, TiersResponse } from './messages.ts'

export const getTiersRequest = ({ description }: UserOperation): TiersRequest => description as TiersRequest
export const getTiersResponse = ({ result }: UserOperation): TiersResponse | undefined =>
  result as TiersResponse | undefined

/**
 * Whether a returned page is stale. It is stale if an update had been confirmed before the page was requested, and some
 * part of the page is older than that update.
 */
export function didPageMissConfirmedUpdate(page: UserOperation, { operations }: World<TiersNodeState>): boolean {
  const { do: verb, key } = getTiersRequest(page)
  const version = getTiersResponse(page)?.version ?? null
  if (verb !== 'request' || version === null) return false
  return operations.some(
    (operation) =>
      getTiersRequest(operation).do === 'update' &&
      getTiersRequest(operation).key === key &&
      getTiersResponse(operation)?.missing === 0 &&
      operation.returned_us !== undefined &&
      operation.returned_us <= page.invoked_us &&
      (getTiersResponse(operation)?.version ?? 0) > version,
  )
}

export const wasPageJudgedStale = ({ judgement }: UserOperation): boolean => judgement === true

const holdsIfNone =
  (isViolation: (one: UserOperation) => boolean) =>
  (operations: readonly UserOperation[]): PropertyVerdict =>
    verdictFromOffenders([...new Set(operations.filter(isViolation).map(({ node }) => node))])

export const tiersProperties: PropertySuite<TiersNodeState> = createPropertySuite(
  (world: World<TiersNodeState>) => world.operations,
  [
    {
      name: 'AllAnswered',
      label: 'Every request gets a reply',
      meaning: 'Users have received a reply to every read and every update that they sent.',
      kind: 'eventually',
      check: holdsIfNone((one) => one.returned_us === undefined),
    },
    {
      name: 'AnswersComplete',
      label: 'Replies are complete',
      meaning: 'Every page is returned with all of its parts, and every update gets the acknowledgments that it needs.',
      kind: 'always',
      isViolationPermanent: true,
      check: holdsIfNone((one) => (getTiersResponse(one)?.missing ?? 0) > 0),
    },
    {
      name: 'NoStaleAnswer',
      label: 'No stale reads',
      meaning: 'A page always includes every update that was confirmed before the page was requested.',
      kind: 'always',
      isViolationPermanent: true,
      check: holdsIfNone(wasPageJudgedStale),
    },
  ],
)
