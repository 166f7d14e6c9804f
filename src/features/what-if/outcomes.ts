import type { Property } from '../../engine/checker/property.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { distinctItems, idsOfItems, namesOfItems } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import { wrongValueInSentence } from '../../narration/sentence.ts'
import type { DeliveryOrderOutcome } from './deliveryOrders.ts'

/** A group of delivery orders that reach the same milestones and violate the same properties. */
export interface WhatIfOutcome {
  readonly results: readonly DeliveryOrderOutcome[]
  /** The labels of the milestones that this outcome reaches and at least one other outcome does not. */
  readonly milestones: readonly string[]
  /** The labels of the properties that are violated at the end. */
  readonly violated: readonly string[]
}

/**
 * Groups the results of all delivery orders by outcome. Outcomes with fewer violations come first, then outcomes with
 * more orders.
 *
 * @param hidden the names of properties that do not apply to this scenario.
 */
export function groupDeliveryOrdersByOutcome(
  results: readonly DeliveryOrderOutcome[],
  properties: readonly Property[],
  hidden: readonly string[] = [],
): readonly WhatIfOutcome[] {
  const labels = new Map(properties.map(({ name, label }) => [name, label]))
  // An `eventually` property that is false after every order does not distinguish the outcomes, so it is ignored.
  const neverSatisfied = namesOfItems(
    properties.filter(
      ({ name, kind }) => kind === 'eventually' && results.every(({ broken }) => broken.includes(name)),
    ),
  )
  const milestoneLabels = new Map(results.flatMap(({ milestones }) => milestones.map(({ id, label }) => [id, label])))
  const summaries = results.map((result) => ({
    result,
    // Only the set of milestones matters, not their order or how often they occur.
    milestones: distinctItems(idsOfItems(result.milestones)).sort(),
    violated: result.broken.filter((name) => !hidden.includes(name) && !neverSatisfied.includes(name)),
  }))
  const all = [...Map.groupBy(summaries, ({ milestones, violated }) => JSON.stringify([milestones, violated])).values()]
  const isShared = (milestone: string) => summaries.every(({ milestones }) => milestones.includes(milestone))
  return all
    .map((group) => ({
      results: group.map(({ result }) => result),
      milestones: group[0].milestones
        .filter((milestone) => !isShared(milestone))
        .map((id) => milestoneLabels.get(id) ?? id),
      violated: group[0].violated.map((name) => labels.get(name) ?? name),
    }))
    .sort((a, b) => a.violated.length - b.violated.length || b.results.length - a.results.length)
}

/** Returns a short name that distinguishes an outcome from the others. */
export function formatOutcomeName({ milestones, violated }: WhatIfOutcome, all: readonly WhatIfOutcome[]): string {
  if (milestones.length > 0) return milestones.join(', ')
  if (violated.length > 0)
    return `${violated.map((label) => `“${label}”`).join(', ')} ${violated.length === 1 ? 'is' : 'are'} violated`
  if (all.length === 1) return 'the same result'
  return all.some((other) => other.violated.length > 0) ? 'no invariant is violated' : 'no notable event'
}

/**
 * Returns the heading of an outcome: the events that distinguish it, or else the event that all its orders end with.
 */
export function formatOutcomeHeading(outcome: WhatIfOutcome, all: readonly WhatIfOutcome[]): string {
  const { milestones, results, violated } = outcome
  if (milestones.length > 0) return milestones.join('; ')
  const [lastEvent, ...others] = new Set(results.map((result) => result.milestones.at(-1)?.label))
  if (lastEvent !== undefined && others.length === 0) return lastEvent
  if (violated.length > 0) return 'An invariant is violated'
  if (all.length === 1) return 'The order does not change the result'
  const missing = all.find((other) => other.milestones.length > 0)?.milestones[0]
  return missing === undefined ? 'No invariant is violated' : `“${missing}” does not happen`
}

export function formatDeliveryOrderCount(count: number, total: number): string {
  if (count === total) return `${total === 2 ? 'Both' : `All ${total}`} delivery orders lead to this outcome.`
  return `${count} of the ${total} delivery orders ${count === 1 ? 'leads' : 'lead'} to this outcome.`
}

/** The summary names the outcomes only if no name is longer than this, so that the sentence fits in two lines. */
const MAX_NAME_LENGTH = 40

/**
 * Summarizes all outcomes in the sentence above the figure.
 *
 * @param moved the number of in-flight messages that are reordered. The other messages keep their delays.
 */
export function summarizeOutcomes(
  { moved, others, total }: Readonly<Record<'moved' | 'others' | 'total', number>>,
  outcomes: readonly WhatIfOutcome[],
): Sentence {
  const count = capitalize(spellNumber(moved))
  const opening =
    others === 0
      ? `${count} messages are in flight. `
      : `${count} of the ${moved + others} messages in flight are reordered. `
  const names = outcomes.map((outcome) => formatOutcomeName(outcome, outcomes))
  const [first, second] = names.map((name, i) => (outcomes[i]?.violated.length ? wrongValueInSentence(name) : name))
  if (first === undefined) return [opening]
  if (second === undefined) {
    const all = total === 2 ? 'Both delivery orders give' : `All ${total} delivery orders give`
    return [opening, `${all} the same result`, ...(typeof first === 'string' ? [] : [': ', first]), '.']
  }
  if (names.length > 2 || names.some((name) => name.length > MAX_NAME_LENGTH)) {
    return [opening, `The ${total} delivery orders give ${spellNumber(outcomes.length)} different results.`]
  }
  const [some, rest] = outcomes.map(({ results }) => results.length)
  if (outcomes.every(({ milestones }) => milestones.length === 0))
    return [opening, `In ${rest} of the ${total} delivery orders, `, second, '.']
  return [
    opening,
    `The result is “`,
    first,
    `” in ${some} of the ${total} delivery orders, and “`,
    second,
    `” in the other ${rest}.`,
  ]
}

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']
const spellNumber = (count: number) => NUMBER_WORDS[count] ?? String(count)
