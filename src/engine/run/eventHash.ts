import { fnv1aHash } from '../text/fnv1aHash.ts'
import { type EventTraceOfRun, stableNameOfStep, stableNamesOfSteps } from './stableNamesOfSteps.ts'

/**
 * Returns the identifier of an event in a link: "x" plus the FNV-1a hash of its name. The name itself contains
 * characters that are unsafe in links.
 */
export function hashEventName(name: string): string {
  return `x${fnv1aHash(name).toString(36)}`
}

/**
 * Whether a URL segment is an event hash, or just "x". A lone "x" identifies no event, and only says that
 * the link has today's format.
 */
export function isEventHash(text: string): boolean {
  return /^x[0-9a-z]{0,7}$/.test(text)
}

/** Returns the event hash of a step. Returns undefined for step 0, whose number never changes. */
export function eventHashOfStep(run: EventTraceOfRun, step: number): string | undefined {
  const name = stableNameOfStep(run, step)
  return name && hashEventName(name)
}

/**
 * Returns the step with the given event hash, trying the `expected` step first. Returns undefined if no step matches.
 */
export function findStepByEventHash(run: EventTraceOfRun, eventHash: string, expected: number): number | undefined {
  if (eventHashOfStep(run, expected) === eventHash) return expected
  const index = stableNamesOfSteps(run).findIndex((name) => hashEventName(name) === eventHash)
  return index < 0 ? undefined : index + 1
}
