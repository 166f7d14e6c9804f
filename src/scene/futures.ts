import type { DeliveryOrderOutcome } from '../engine/explore/futures.ts'
import type { Property } from '../engine/explore/property.ts'
import { errorSegment, type Sentence, type SentenceSegment } from '../engine/kernel/role.ts'

/** A group of delivery orders that reach the same milestones and violate the same properties. */
export interface Outcome {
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
export function outcomesOf(
  futures: readonly DeliveryOrderOutcome[],
  properties: readonly Property[],
  hidden: readonly string[] = [],
): readonly Outcome[] {
  const labels = new Map(properties.map(({ name, label }) => [name, label]))
  // An `eventually` property that is false after every order does not distinguish the outcomes, so it is ignored.
  const undone = properties
    .filter(({ name, kind }) => kind === 'eventually' && futures.every(({ broken }) => broken.includes(name)))
    .map(({ name }) => name)
  const milestoneLabels = new Map(futures.flatMap(({ milestones }) => milestones.map(({ id, label }) => [id, label])))
  const groups = new Map<string, { results: DeliveryOrderOutcome[]; milestones: string[]; violated: string[] }>()
  for (const future of futures) {
    // Only the set of milestones matters, not their order or how often they occur.
    const milestones = [...new Set(future.milestones.map(({ id }) => id))].sort()
    const broken = future.broken.filter((name) => !hidden.includes(name) && !undone.includes(name))
    const key = JSON.stringify([milestones, broken])
    const group = groups.get(key) ?? { results: [], milestones, violated: broken }
    group.results.push(future)
    groups.set(key, group)
  }
  const all = [...groups.values()]
  const isShared = (milestone: string) => all.every(({ milestones }) => milestones.includes(milestone))
  return all
    .map((group) => ({
      results: group.results,
      milestones: group.milestones
        .filter((milestone) => !isShared(milestone))
        .map((id) => milestoneLabels.get(id) ?? id),
      violated: group.violated.map((name) => labels.get(name) ?? name),
    }))
    .sort((a, b) => a.violated.length - b.violated.length || b.results.length - a.results.length)
}

/** Returns a short name that distinguishes an outcome from the others. */
export function nameOf({ milestones, violated }: Outcome, all: readonly Outcome[]): string {
  if (milestones.length > 0) return milestones.join(', ')
  if (violated.length > 0)
    return `${violated.map((label) => `“${label}”`).join(', ')} ${violated.length === 1 ? 'is' : 'are'} violated`
  if (all.length === 1) return 'the same result'
  return all.some((other) => other.violated.length > 0) ? 'no invariant is violated' : 'no notable event'
}

/**
 * Returns the heading of an outcome: the events that distinguish it, or else the event that all its orders end with.
 */
export function headingOf(outcome: Outcome, all: readonly Outcome[]): string {
  const { milestones, results, violated } = outcome
  if (milestones.length > 0) return milestones.join('; ')
  const [lastEvent, ...others] = new Set(results.map((future) => future.milestones.at(-1)?.label))
  if (lastEvent !== undefined && others.length === 0) return lastEvent
  if (violated.length > 0) return 'An invariant is violated'
  if (all.length === 1) return 'The order does not change the result'
  const missing = all.find((other) => other.milestones.length > 0)?.milestones[0]
  return missing === undefined ? 'No invariant is violated' : `“${missing}” does not happen`
}

export function formatOrderCount(count: number, total: number): string {
  if (count === total) return `${total === 2 ? 'Both' : `All ${total}`} delivery orders lead to this outcome.`
  return `${count} of the ${total} delivery orders ${count === 1 ? 'leads' : 'lead'} to this outcome.`
}

/** Two outcome names of this many characters still fit in a two-line sentence. */
const LONGEST_NAME = 40

/**
 * Summarizes all outcomes in the sentence above the figure.
 *
 * @param moved the number of in-flight messages that are reordered. The other messages keep their delays.
 */
export function sentenceOf(
  { moved, others, total }: { readonly moved: number; readonly others: number; readonly total: number },
  outcomes: readonly Outcome[],
): Sentence {
  const begin =
    others === 0
      ? `${capital(inWords(moved))} messages are in flight. `
      : `${capital(inWords(moved))} of the ${moved + others} messages in flight are reordered. `
  const [first, second, ...more] = outcomes.map((outcome): SentenceSegment => {
    const name = nameOf(outcome, outcomes)
    return outcome.violated.length > 0 ? errorSegment(name) : name
  })
  if (first === undefined) return [begin]
  if (second === undefined) {
    const all = total === 2 ? 'Both delivery orders give' : `All ${total} delivery orders give`
    return [begin, `${all} the same result`, ...(typeof first === 'string' ? [] : [': ', first]), '.']
  }
  const isLong = outcomes.some((outcome) => nameOf(outcome, outcomes).length > LONGEST_NAME)
  if (more.length > 0 || isLong) {
    return [begin, `The ${total} delivery orders give ${inWords(outcomes.length)} different results.`]
  }
  if (outcomes.every(({ milestones }) => milestones.length === 0)) {
    return [begin, `In ${outcomes[1]?.results.length} of the ${total} delivery orders, `, second, '.']
  }
  const [some, rest] = outcomes.map(({ results }) => results.length)
  return [
    begin,
    `The result is “`,
    first,
    `” in ${some} of the ${total} delivery orders, and “`,
    second,
    `” in the other ${rest}.`,
  ]
}

const WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']
const inWords = (count: number) => WORDS[count] ?? String(count)
const capital = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)
