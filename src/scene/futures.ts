import type { Future } from '../engine/explore/futures.ts'
import type { Property } from '../engine/explore/property.ts'
import { type Segment, type Sentence, wrong } from '../engine/kernel/role.ts'

/** Orders that come to the same, as far as milestones and checks tell. */
export interface Outcome {
  readonly futures: readonly Future[]
  /** What sets it apart from the others: milestones that not all of them have. */
  readonly milestones: readonly string[]
  /** The properties that are broken at its end, in the words on screen. */
  readonly broken: readonly string[]
}

/**
 * What may come of a moment: first where nothing is broken, and of those what comes of most orders.
 *
 * @param hidden names of properties that mean nothing for what runs.
 */
export function outcomesOf(
  futures: readonly Future[],
  properties: readonly Property[],
  hidden: readonly string[] = [],
): readonly Outcome[] {
  const labels = new Map(properties.map(({ name, label }) => [name, label]))
  // What the protocol is working towards says something only where not all orders leave it undone.
  const undone = properties
    .filter(({ name, kind }) => kind === 'eventually' && futures.every(({ broken }) => broken.includes(name)))
    .map(({ name }) => name)
  const milestoneLabels = new Map(futures.flatMap(({ milestones }) => milestones.map(({ id, label }) => [id, label])))
  const groups = new Map<string, { futures: Future[]; milestones: string[]; broken: string[] }>()
  for (const future of futures) {
    // What happens at all counts, not when or how often.
    const milestones = [...new Set(future.milestones.map(({ id }) => id))].sort()
    const broken = future.broken.filter((name) => !hidden.includes(name) && !undone.includes(name))
    const key = JSON.stringify([milestones, broken])
    const group = groups.get(key) ?? { futures: [], milestones, broken }
    group.futures.push(future)
    groups.set(key, group)
  }
  const all = [...groups.values()]
  const isShared = (milestone: string) => all.every(({ milestones }) => milestones.includes(milestone))
  return all
    .map((group) => ({
      futures: group.futures,
      milestones: group.milestones
        .filter((milestone) => !isShared(milestone))
        .map((id) => milestoneLabels.get(id) ?? id),
      broken: group.broken.map((name) => labels.get(name) ?? name),
    }))
    .sort((a, b) => a.broken.length - b.broken.length || b.futures.length - a.futures.length)
}

/** What an outcome is called among the others, in a few words. */
export function nameOf({ milestones, broken }: Outcome, all: readonly Outcome[]): string {
  if (milestones.length > 0) return milestones.join(', ')
  if (broken.length > 0)
    return `${broken.map((label) => `“${label}”`).join(', ')} ${broken.length === 1 ? 'is' : 'are'} violated`
  if (all.length === 1) return 'the same result'
  return all.some((other) => other.broken.length > 0) ? 'no invariant is violated' : 'no notable event'
}

/** The heading of an outcome: the events that happen only here, or else the event that all its orders end with. */
export function headingOf(outcome: Outcome, all: readonly Outcome[]): string {
  const { milestones, futures, broken } = outcome
  if (milestones.length > 0) return milestones.join('; ')
  const [lastEvent, ...others] = new Set(futures.map((future) => future.milestones.at(-1)?.label))
  if (lastEvent !== undefined && others.length === 0) return lastEvent
  if (broken.length > 0) return 'An invariant is violated'
  if (all.length === 1) return 'The order does not change the result'
  const missing = all.find((other) => other.milestones.length > 0)?.milestones[0]
  return missing === undefined ? 'No invariant is violated' : `“${missing}” does not happen`
}

export function formatOrderCount(count: number, total: number): string {
  if (count === total) return `${total === 2 ? 'Both' : `All ${total}`} delivery orders lead to this outcome.`
  return `${count} of the ${total} delivery orders ${count === 1 ? 'leads' : 'lead'} to this outcome.`
}

/** Letters of a name that a sentence of two lines has room for, beside another one. */
const LONGEST_NAME = 40

/**
 * What may come of a moment, as the sentence above the figure.
 *
 * @param moved of the messages in flight, how many change places; the others travel as they do in the run.
 */
export function sentenceOf(
  { moved, others, total }: { readonly moved: number; readonly others: number; readonly total: number },
  outcomes: readonly Outcome[],
): Sentence {
  const begin =
    others === 0
      ? `${capital(inWords(moved))} messages are in flight. `
      : `${capital(inWords(moved))} of the ${moved + others} messages in flight are reordered. `
  const [first, second, ...more] = outcomes.map((outcome): Segment => {
    const name = nameOf(outcome, outcomes)
    return outcome.broken.length > 0 ? wrong(name) : name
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
    return [begin, `In ${outcomes[1]?.futures.length} of the ${total} delivery orders, `, second, '.']
  }
  const [some, rest] = outcomes.map(({ futures }) => futures.length)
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
