import type { RunWarning } from '../../libraryTypes.ts'
import type { PropertyOutcome, PropertyVerdict } from '../checker/property.ts'
import { VERDICT_UNDECIDED } from '../checker/property.ts'
import type { Microseconds } from '../kernel/time.ts'
import { sentenceToText } from '../record/stepNote.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import { type ChallengeGoalVerdict, evaluateChallengeGoal } from './goal.ts'
import { type Protocol, propertySuiteOf } from './protocol.ts'
import { propertyOutcomesByName } from './resultSnapshot.ts'
import type { ScenarioRun } from './run.ts'
import type { InvariantViolation } from './violations.ts'

/** The result of a finished run, as `cli run` prints it. */
export interface SimulationResult {
  readonly lab: string
  readonly steps: number
  readonly time_us: Microseconds
  readonly hash: string
  readonly properties: Readonly<Record<string, PropertyOutcome>>
  /** The first violation of each invariant; null if the steps were not checked. */
  readonly violations: readonly InvariantViolation[] | null
  /** The unfinished work, with the reason and the actions that would unblock it. */
  readonly stuck: readonly { readonly says: string; readonly remedy: readonly ScenarioAction[] }[]
  readonly expect: readonly { property: string; outcome: string; actual: string; met: boolean }[]
  /** For a challenge, whether the user's actions reach the goal. */
  readonly goal?: ChallengeGoalVerdict
  readonly warnings?: readonly RunWarning[]
  readonly [field: string]: unknown
}

/**
 * Builds the result of a finished run from its final state.
 *
 * @param findViolations Given the properties' verdicts in the final state, returns each invariant's first violation.
 */
export function buildRunResult<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  run: ScenarioRun<S, M, T, C>,
  hash: string,
  findViolations: (verdicts: readonly PropertyVerdict[]) => SimulationResult['violations'],
): SimulationResult {
  const { kernel } = run
  const suite = propertySuiteOf(protocol, scenario)
  const isFinal = () => {
    let hasWork = false
    kernel.eachPending((event) => {
      hasWork ||= event.kind === 'message' || !protocol.progress?.isTimerIdle?.(kernel, event.to, event.timer)
    })
    return !hasWork
  }
  // An end condition says nothing about a run that a limit has stopped.
  const verdicts = suite
    .check(kernel)
    .map((verdict, i) =>
      suite.properties[i]?.isEndCondition && !verdict.holds && !isFinal() ? VERDICT_UNDECIDED : verdict,
    )
  const outcomes = propertyOutcomesByName(suite, verdicts)
  const isVacuous = (property: string) =>
    verdicts[suite.properties.findIndex(({ name }) => name === property)]?.isVacuous === true
  const goal = evaluateChallengeGoal(protocol, scenario)
  return {
    lab: protocol.lab,
    steps: kernel.steps,
    time_us: kernel.now_us,
    hash,
    ...protocol.display?.legend?.(scenario),
    ...protocol.result(kernel),
    properties: outcomes,
    violations: findViolations(verdicts),
    stuck: (protocol.progress?.stuck?.(kernel, scenario) ?? []).map(({ says, remedy }) => ({
      says: sentenceToText(says),
      remedy: remedy?.actions ?? [],
    })),
    expect: scenario.expect.map(({ property, outcome }) => {
      const actual = outcomes[property] ?? 'unknown'
      return { property, outcome, actual, met: actual === outcome || (outcome === 'holds' && isVacuous(property)) }
    }),
    ...(goal && { goal }),
  }
}
