import type { MessageId } from '../engine/kernel/instruction.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { attachEventTraceToRun } from '../engine/run/runTrace.ts'
import {
  createRepeatedNameSuffixer,
  kindOfHandlerInput,
  stableNameOfMessage,
  stableNamesOfSteps,
} from '../engine/run/stableNamesOfSteps.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'

/**
 * Translates the step and message numbers in old links into names that still work. The numbers are those that a
 * built-in scenario had in the first release.
 */
export interface FirstReleaseNameLookup {
  event(step: number): string | undefined
  message(id: MessageId): string | undefined
  /** Returns the step that sent a message. */
  sentStep(id: MessageId): number | undefined
  /**
   * Returns the name of the event that an old link to the variant comparison page points at. `position` is the position
   * on that page's timeline.
   */
  variantComparisonEvent(position: number): string | undefined
}

interface FirstReleaseRun {
  readonly messages: string
  /** For each entry of `messages`, the number of the step that sent it. The numbers are separated by "|". */
  readonly sent: string
  readonly steps: string
  readonly variants?: string
}

/**
 * Loads the names of a built-in scenario's steps and messages, as numbered in the first release.
 * Links from that version contain only these numbers. Returns undefined for a scenario that was added later.
 *
 * `firstRelease.json` stores four lists for each run. `messages` has the id and description of each message, and `sent`
 * the step that sent it. `steps` has each step's message id, or a description if no message arrived. `variants` has the
 * step at each position of the variant comparison page.
 */
export async function loadFirstReleaseNameLookup(scenario: string): Promise<FirstReleaseNameLookup | undefined> {
  const { default: runs } = await import('./firstRelease.json', { with: { type: 'json' } })
  const run = (runs as Readonly<Record<string, FirstReleaseRun>>)[scenario]
  if (run === undefined) return undefined
  const nameMessage = createRepeatedNameSuffixer()
  const messages = new Map(
    run.messages.split('|').map((entry) => {
      const [, id, description] = /^(\d+) (.*)$/.exec(entry) ?? []
      return [Number(id), nameMessage(description ?? '')]
    }),
  )
  const nameEvent = createRepeatedNameSuffixer()
  const events = run.steps.split('|').map((description) => messages.get(Number(description)) ?? nameEvent(description))
  const sentSteps = run.sent.split('|').map(Number)
  const positions = run.variants?.split('|').map(Number) ?? []
  return {
    event: (step) => events[step - 1],
    message: (id) => messages.get(id),
    sentStep: (id) => sentSteps[[...messages.keys()].indexOf(id)],
    variantComparisonEvent: (position) => events[(positions[position - 1] ?? 0) - 1],
  }
}

/**
 * For each lab, the kind of timer that was added after the first release. Old step numbers do not count the steps in
 * which such a timer fires.
 */
const ADDED_TIMER_KINDS: Readonly<Record<string, string>> = { mapreduce: 'mapped' }

/**
 * Like `loadFirstReleaseNameLookup`, but for a custom scenario that is encoded in an old link. It recovers the old
 * numbers by running the scenario and not counting the timers that were added since the first release.
 * Returns undefined if the protocol has no added timers, because the numbers are then unchanged.
 *
 * @param step The highest old step number that the caller will look up.
 */
export function deriveFirstReleaseNameLookup(
  scenario: Scenario,
  step: number,
): Pick<FirstReleaseNameLookup, 'event' | 'message'> | undefined {
  const addedKind = ADDED_TIMER_KINDS[scenario.lab]
  if (addedKind === undefined) return undefined
  const isLater = (timer: unknown) => kindOfHandlerInput(timer) === addedKind
  const later: MessageId[] = []
  const run = new ScenarioRun(getLoadedProtocol(scenario.lab), scenario)
  const outline = attachEventTraceToRun(run, (seq, _, timer) => isLater(timer) && later.push(seq))
  // Each step of the old run starts at most one timer of a kind that was added later, so the current run has at most
  // one extra step per old step. Old step n therefore occurs within the first 2n current steps.
  run.toEnd(2 * step)
  const names = stableNamesOfSteps(outline).filter((_, i) => {
    const { kind, input } = outline.steps[i] ?? {}
    return kind !== 'timer' || !isLater(input)
  })
  return {
    event: (number) => names[number - 1],
    message: (id) =>
      stableNameOfMessage(
        outline,
        later.reduce((now, seq) => (seq <= now ? now + 1 : now), id),
      ),
  }
}
