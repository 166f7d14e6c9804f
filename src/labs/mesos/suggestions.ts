import type { Recording } from '../../engine/record/recording.ts'
import { kindOfHandlerInput } from '../../engine/run/stableNamesOfSteps.ts'
import type { MesosConfig } from '../../protocols/mesos/scenario/config.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../store/player/steppingMode.ts'
import { editScenarioConfig } from '../../store/session/editConfig.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { LAST_STEP_CURSOR } from '../showOutcome.ts'
import { showTaskPlacementList } from './answer/draftStore.ts'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import type { MesosRun } from './typedRun.ts'

/**
 * Changes the configuration and runs the scenario again. Then shows the step at which the first tasks have been placed.
 * The last step would be less useful, because all agents are empty by then.
 */
export function rerunWithMesosConfig(description: string, change: (config: MesosConfig) => MesosConfig): void {
  editScenarioConfig(description, change, LAST_STEP_CURSOR)
  void whenRunIsFullyRecorded(({ recording }) => jumpToStep(firstTasksPlacedStep(recording)))
}

/** Returns the last step at which a task reaches its agent, among the steps before the first task ends. */
function firstTasksPlacedStep({ steps }: Recording): number {
  const kinds = steps.map(({ input }) => kindOfHandlerInput(input))
  return kinds.lastIndexOf('runTask', kinds.indexOf('taskEnds')) + 1 || LAST_STEP_CURSOR
}

/** Opens the list of tasks for the first offer that waits for the user. */
export function listTasksOfFirstOffer(): void {
  const run = getRunOfMainSession() as MesosRun | undefined
  const [answer] = run === undefined ? [] : findOffersAwaitingUser(run.frame)
  if (answer !== undefined) showTaskPlacementList(answer.framework)
}
