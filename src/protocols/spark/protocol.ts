import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { createListingFromUserJavaScript, createListingFromUserPython } from '../sourceListing.ts'
import type { SparkAction, SparkScenario } from './config.ts'
import { sparkExecutorNames, withoutCacheCalls } from './config.ts'
import { createSparkDriverRole, createSparkDriverState } from './driver/role.ts'
import { createSparkExecutorRole, createSparkExecutorState } from './executor/role.ts'
import { sparkScenarioFormat } from './format.ts'
import {
  formatSparkMessageLabel,
  type SparkCommand,
  type SparkMessage,
  type SparkRole,
  type SparkTimer,
} from './messages.ts'
import { SPARK_MODEL_CHECK_SPEC } from './modelCheckSpec.ts'
import { createSparkResultPrecomputer } from './precompute.ts'
import { loadSparkSandbox } from './program/programSandbox.ts'
import { sparkRunEndRules } from './progress.ts'
import { sparkProperties } from './properties.ts'
import { sparkResultOf } from './result.ts'
import { sparkProgramOf, sparkSettingsOf } from './settings.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState, sparkDriverOf } from './state.ts'

type SparkProtocol = LabProtocol<SparkNodeState, SparkMessage, SparkTimer, SparkCommand, SparkScenario>

function checkPreconditions(action: SparkAction, world: World<SparkNodeState>): ValidationError[] {
  if (action.do !== 'submit') return []
  if (!isNodeUp(world, SPARK_DRIVER_ADDRESS))
    return [{ path: '', text: 'The program cannot start, because the driver has crashed.' }]
  return sparkDriverOf(world).status === 'running' ? [{ path: '', text: 'The program is already running.' }] : []
}

/** Runs the program in `config.program`. An error in that code throws a `UserCodeError`. */
const sparkProtocol: SparkProtocol = {
  lab: 'spark',
  format: { ...sparkScenarioFormat, userCode: createSparkResultPrecomputer(() => sparkProtocol) },
  suite: sparkProperties,
  behavior(scenario) {
    const settings = sparkSettingsOf(scenario)
    const driver: SparkRole<SparkNodeState> = createSparkDriverRole(settings)
    const executor: SparkRole<SparkNodeState> = createSparkExecutorRole(
      sparkProgramOf(scenario.config, scenario.files),
      settings,
    )
    return {
      role: (address) => (address === SPARK_DRIVER_ADDRESS ? driver : executor),
      spawn: () => undefined,
      isBackground: ({ kind }) => kind === 'restartExecutor',
    }
  },
  initialNodes(scenario) {
    const executors = sparkExecutorNames(scenario.config)
    const driver = createSparkDriverState(sparkProgramOf(scenario.config, scenario.files), executors)
    return [[SPARK_DRIVER_ADDRESS, driver], ...executors.map((name) => [name, createSparkExecutorState()] as const)]
  },
  // The engine handles the common actions, such as crash, so the action is always a submit.
  instructions: (action, world) =>
    checkPreconditions(action, world).length > 0
      ? []
      : [createCommandInstruction(SPARK_DRIVER_ADDRESS, { do: 'submit' })],
  listing(scenario) {
    const { program, recording } = scenario.config
    return (recording ? createListingFromUserPython : createListingFromUserJavaScript)('program', program)
  },
  label: formatSparkMessageLabel,
  result: sparkResultOf,
  script: { checkPreconditions },
  progress: sparkRunEndRules,
  checking: { modelCheckSpec: () => SPARK_MODEL_CHECK_SPEC },
  display: {
    editableCode: (scenario) => scenario.config.program,
    nameCodeChange: (edited, original) =>
      edited.config.program === withoutCacheCalls(original.config.program) ? 'Without cache()' : undefined,
    parameters: (scenario) => ({ executors: formatCount(sparkExecutorNames(scenario.config).length, 'executor') }),
    fieldLabels: {
      rdds: 'lineage',
      definedRdds: 'RDDs in the lineage',
      activeJob: 'active job',
      taskResults: 'task results',
      mapOutputs: 'shuffle file locations',
      cacheLocations: 'cache locations',
      shuffleFiles: 'shuffle files',
      savedFiles: 'saved files',
      isAlive: 'alive',
    },
    bookkeeping: [
      'program',
      'tasks',
      'blockHistory',
      'queuedStages',
      'internalResults',
      'unpersistCounts',
      'isProbingLostExecutors',
      'sequence',
      'outcome',
      'history',
    ],
  },
  tableFields: ['tasks', 'history', 'blockHistory', 'mapOutputs', 'shuffleFiles'],
  // The `trace` command prints a state field in full only up to this many values. Each task adds about 60 values, so
  // even the built-in scenarios would exceed the default limit.
  maxWholeTraceValues: 3000,
}

/** Loads the sandbox before it returns the protocol, because even validating a scenario runs the user's program. */
export async function loadSparkProtocol(): Promise<SparkProtocol> {
  await loadSparkSandbox()
  return sparkProtocol
}
