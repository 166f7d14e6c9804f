import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import { createArray } from '../../engine/text/collections.ts'
import type { TextInput } from '../textInput.ts'
import type { PysparkRecording } from './python/recordingField.ts'

/** The `config` of a Spark scenario. format.ts has its schema. */
export interface SparkConfig {
  readonly executors: number | readonly string[]
  readonly input?: TextInput
  readonly program: string
  /** Present if the program is Python. The lab replays this run, and never runs the program itself. */
  readonly recording?: PysparkRecording
}

/** Returns the names of the executors. A plain number gives `E1`, `E2`, … */
export function sparkExecutorNames({ executors }: Pick<SparkConfig, 'executors'>): readonly string[] {
  return typeof executors === 'number' ? createArray(executors, (i) => `E${i + 1}`) : executors
}

/** Removes every call of `cache()` and `persist()` from a program. If a call is on a line of its own, that line disappears too. */
export const withoutCacheCalls = (program: string): string => program.replace(/\s*\.(cache|persist)\([\w\s.]*\)/g, '')

export type SparkAction = LabAction<{ readonly do: 'submit' }>
export type SparkScenario = Scenario<SparkConfig, SparkAction>
