// Second readings of an outcome's values, from `run FILE`'s result, the raw trace and real requests. They use no story code.
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'

const MAX_STEPS_OF_REQUEST = 5_000

/**
 * A reader gets the context, the name after the colon in the value's ID, and the value. It returns the count or the time in
 * microseconds, the text, or whether the value is right.
 */
export function createReadingContext({ scenario, recording, result }) {
  const end = recording.frame(recording.length)
  const isUp = (node) => end.status(node) === 'up'
  const areConnected = (a, b) =>
    a === b || !end.networkPartition || end.networkPartition.some((group) => group.includes(a) && group.includes(b))
  const recordOf = (action) =>
    recording.operationRecords.find(({ invokedStep }) => recording.step(invokedStep).action === Number(action))
  const durationOf = (action) => recordOf(action).operation.returned_us - recordOf(action).operation.invoked_us
  /** Runs the whole scenario again, adds actions as a user would, and returns the last one's operation. */
  function request(...actions) {
    const run = new ScenarioRun(getLoadedProtocol(scenario.lab), scenario)
    run.toEnd(recording.length)
    const { kernel } = run
    const count = kernel.operations.length
    for (const action of actions) run.add(action, scenario.actions.length)
    while (run.stepUserAction());
    const position = kernel.operations.length > count ? kernel.operations.length - 1 : -1
    const limit = kernel.steps + MAX_STEPS_OF_REQUEST
    while (kernel.operations[position]?.returned_us === undefined && kernel.steps < limit && run.step());
    return kernel.operations[position]
  }
  return {
    scenario,
    config: scenario.config,
    recording,
    result,
    end,
    isUp,
    areConnected,
    recordOf,
    durationOf,
    request,
  }
}

export const countWhere = (items, test) => items.filter(test).length

export const readInvariant = ({ result }, name, { isBad }) =>
  isBad === result.violations.some(({ property }) => property === name)
