import {
  createPropertySuite,
  holdsUnless,
  type PropertySuite,
  type PropertyVerdict,
} from '../../engine/explore/property.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { Answer, Asked, TiersState } from './messages.ts'

export const askedOf = ({ description }: UserOperation): Asked => description as Asked
export const answerOf = ({ result }: UserOperation): Answer | undefined => result as Answer | undefined

/** Whether a page has a part that is older than an update that was confirmed before the page was requested. */
export function judgeStale(page: UserOperation, { operations }: World<TiersState>): boolean {
  const { do: verb, key } = askedOf(page)
  const version = answerOf(page)?.version ?? null
  if (verb !== 'request' || version === null) return false
  return operations.some(
    (one) =>
      askedOf(one).do === 'update' &&
      askedOf(one).key === key &&
      answerOf(one)?.missing === 0 &&
      one.returned_us !== undefined &&
      one.returned_us <= page.invoked_us &&
      (answerOf(one)?.version ?? 0) > version,
  )
}

export const isStale = ({ judgement }: UserOperation): boolean => judgement === true

const nobody =
  (suffers: (one: UserOperation) => boolean) =>
  (operations: readonly UserOperation[]): PropertyVerdict =>
    holdsUnless([...new Set(operations.filter(suffers).map(({ node }) => node))])

export const tiersProperties: PropertySuite<TiersState> = createPropertySuite(
  (world: World<TiersState>) => world.operations,
  [
    {
      name: 'AllAnswered',
      label: 'Every request gets a reply',
      meaning: 'Users have received a reply to every read and every update that they sent.',
      kind: 'eventually',
      check: nobody((one) => one.returned_us === undefined),
    },
    {
      name: 'AnswersComplete',
      label: 'Replies are complete',
      meaning: 'Every page is returned with all of its parts, and every update gets the acknowledgments that it needs.',
      kind: 'always',
      isViolationPermanent: true,
      check: nobody((one) => (answerOf(one)?.missing ?? 0) > 0),
    },
    {
      name: 'NoStaleAnswer',
      label: 'No stale reads',
      meaning: 'A page always includes every update that was confirmed before the page was requested.',
      kind: 'always',
      isViolationPermanent: true,
      check: nobody(isStale),
    },
  ],
)
