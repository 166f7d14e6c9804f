import type { MessageId } from '../engine/kernel/instruction.ts'
import { createDuplicateNameNumberer, eventNames, messageName } from '../engine/run/eventNames.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { attachEventTraceToRun } from '../engine/run/runTrace.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from './registry.ts'

/** Maps the step and message numbers that a built-in scenario had in the first release to stable names. */
export interface LegacyLinkNameLookup {
  event(step: number): string | undefined
  message(id: MessageId): string | undefined
  /** Returns the step that sent a message. */
  sentStep(id: MessageId): number | undefined
  /** Returns the name of the event at a position on the page that compares protocol variants. */
  variantComparisonEvent(position: number): string | undefined
}

interface FirstReleaseRun {
  readonly messages: string
  /** The step that sent each of `messages`. */
  readonly sent: string
  readonly steps: string
  readonly variants?: string
}

/**
 * Loads the names of a built-in scenario's steps and messages, because links from the first release give only their
 * numbers. For each run, `firstRelease.json` stores the id and description of each message; for each step, the id of
 * the message that ended in it, or else a description; and the step at each position of the page that compares
 * variants.
 *
 * @returns undefined for a scenario that was added after the first release.
 */
export async function loadLegacyLinkNameLookup(scenario: string): Promise<LegacyLinkNameLookup | undefined> {
  const { default: runs } = await import('./firstRelease.json')
  const run = (runs as Readonly<Record<string, FirstReleaseRun>>)[scenario]
  if (run === undefined) return undefined
  const nameMessage = createDuplicateNameNumberer()
  const messages = new Map(
    run.messages.split('|').map((entry) => {
      const [, id, description] = /^(\d+) (.*)$/.exec(entry) ?? []
      return [Number(id), nameMessage(description ?? '')]
    }),
  )
  const nameEvent = createDuplicateNameNumberer()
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
 * Like `loadLegacyLinkNameLookup`, for a scenario that is encoded in a link. Runs the scenario and skips the timers that
 * were added after the first release.
 *
 * @param step the last first-release step that the caller needs.
 * @returns undefined if the protocol has no such timers, in which case the numbers have not changed.
 */
export function deriveLegacyLinkNameLookup(
  scenario: Scenario,
  step: number,
): Pick<LegacyLinkNameLookup, 'event' | 'message'> | undefined {
  const protocol = getLoadedProtocol(scenario.lab)
  if (protocol.script?.isTimerAddedAfterRelease === undefined) return undefined
  const isLater = (timer: unknown) => protocol.script?.isTimerAddedAfterRelease?.(timer) === true
  const later: MessageId[] = []
  const run = new ScenarioRun(protocol, scenario)
  const outline = attachEventTraceToRun(run, (seq, _, timer) => isLater(timer) && later.push(seq))
  // Each added timer is set by a first-release step, so twice as many steps are enough.
  run.toEnd(2 * step)
  const names = eventNames(outline).filter((_, i) => {
    const { kind, input } = outline.steps[i] ?? {}
    return kind !== 'timer' || !isLater(input)
  })
  return {
    event: (number) => names[number - 1],
    message: (id) =>
      messageName(
        outline,
        later.reduce((now, seq) => (seq <= now ? now + 1 : now), id),
      ),
  }
}
