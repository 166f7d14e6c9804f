import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { type SessionState, useSession } from '../../store/session/session.ts'

/**
 * Returns a session's run, cast to a lab's types for node state and configuration. If `lab` is given, returns undefined
 * for a run of another lab. Omit `lab` in a component that also draws one system of a combined run, because a combined
 * run belongs to the lab `stack`.
 */
const typedRunOf = <State, Config, Action extends ScenarioAction>({ opened }: SessionState, lab?: string) =>
  lab === undefined || opened?.scenario.lab === lab
    ? (opened as LoadedRun<State, Config, Action> | undefined)
    : undefined

/** Returns the component's run, typed with a lab's node state and configuration. See `typedRunOf` for the parameter. */
export const useTypedLabRun = <State, Config = unknown, Action extends ScenarioAction = ScenarioAction>(lab?: string) =>
  useSession((session) => typedRunOf<State, Config, Action>(session, lab))

/** Returns only the scenario of the component's run, so that the component does not render at every step. */
export const useTypedLabScenario = <Config, Action extends ScenarioAction = ScenarioAction>(lab?: string) =>
  useSession((session) => typedRunOf<unknown, Config, Action>(session, lab)?.scenario)
