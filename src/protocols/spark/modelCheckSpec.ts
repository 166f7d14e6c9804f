import type { ModelCheckSpec, TimerCategory } from '../../engine/checker/modelCheckSpec.ts'
import type { SparkAction } from './config.ts'
import type { SparkMessage, SparkTimer } from './messages.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState } from './state.ts'

const TIMER_CATEGORIES: Readonly<Record<SparkTimer['kind'], TimerCategory>> = {
  runProgram: 'work',
  taskComputed: 'work',
  taskTimeout: 'timeout',
  fetchTimeout: 'timeout',
  probeLostExecutors: 'watch',
}

export const SPARK_MODEL_CHECK_SPEC: ModelCheckSpec<SparkNodeState, SparkMessage, SparkTimer, SparkAction> = {
  ignoresOperations: true,
  classifyTimer: ({ kind }) => TIMER_CATEGORIES[kind],
  isHeartbeat: ({ kind }) => kind === 'restartExecutor',
  // No handler or invariant reads the lists of past tasks.
  canonicalState: (state) => (state.role === 'driver' ? { ...state, tasks: {} } : { ...state, history: {} }),
  allows: ({ do: verb, node }) => verb !== 'crash' || node !== SPARK_DRIVER_ADDRESS,
  rules: [
    'The model checker crashes only executors, because a crash of the driver ends the program.',
    'A crashed executor recovers only if the scenario says so.',
  ],
}
