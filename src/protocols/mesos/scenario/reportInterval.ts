import {
  createExpectedGotError,
  type IsValidAtPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { RESOURCE_KINDS, type Resources, resourceAmount, sumResources } from '../resources.ts'
import { DEFAULT_AGENT_REPORT_INTERVAL_s, type MesosConfig, type MesosTaskConfig } from './config.ts'
import { type RawScenarioObject, readObjectListField } from './roster.ts'
import { toAgentSpecs } from './specs.ts'

type TaskInFile = Partial<Pick<MesosTaskConfig, 'count' | 'duration_s' | 'remote_duration_s'>> & Resources

const longestDurationOf = (task: TaskInFile): number => Math.max(task.duration_s ?? 0, task.remote_duration_s ?? 0)

/**
 * Maximum number of agent reports in a run. Reports are most of the steps of a long run, and the page records every
 * step.
 */
const MAX_REPORTS = 500_000

/**
 * Rejects a scenario that would produce too many agent reports, such as a long run with many agents and a short report
 * interval. The error names the shortest allowed interval. The check is skipped if the config, the actions or
 * `until_ms` are already invalid.
 */
export function validateAgentReportInterval(document: RawScenarioObject, isValidAt: IsValidAtPath): ValidationError[] {
  if (!isValidAt(['config']) || !isValidAt(['actions']) || !isValidAt(['until_ms'])) return []
  const config = document.config as RawScenarioObject
  const agents = toAgentSpecs(config.agents as MesosConfig['agents'])
  const tasks = [...readObjectListField(config, 'frameworks').flatMap(tasksOf), ...tasksOfScript(document)]
  const seconds = scriptedSeconds(document) + estimateWorkSeconds(tasks, sumResources(agents))
  const minInterval_s = Math.ceil((seconds * agents.length * 10) / MAX_REPORTS) / 10
  const interval_s = (config.report_interval_s as number | undefined) ?? DEFAULT_AGENT_REPORT_INTERVAL_s
  if (interval_s >= minInterval_s) return []
  return [
    createExpectedGotError(
      'config.report_interval_s',
      `at least ${minInterval_s} for this number of agents and this run length`,
      interval_s,
    ),
  ]
}

/** Estimates a run's minimum duration in seconds, from its end time (`until_ms`) and the timing of its actions. */
function scriptedSeconds(document: RawScenarioObject): number {
  const ends_ms = [document, ...readObjectListField(document, 'actions')].map(({ until_ms, at_ms }) =>
    Number(until_ms ?? at_ms ?? 0),
  )
  const waits_s = readObjectListField(document, 'actions').map(({ seconds }) => Number(seconds ?? 0))
  return Math.max(...ends_ms) / 1000 + sumOverItems(waits_s, (one) => one)
}

/** Returns a framework's tasks as written in the file, before defaults are applied. */
function tasksOf(framework: RawScenarioObject): TaskInFile[] {
  return readObjectListField(framework, 'tasks') as unknown as TaskInFile[]
}

function tasksOfScript(document: RawScenarioObject): TaskInFile[] {
  return readObjectListField(document, 'actions').flatMap(({ do: verb, task, framework }) => {
    if (verb === 'submit') return [task as TaskInFile]
    return verb === 'addFramework' ? tasksOf(framework as RawScenarioObject) : []
  })
}

/**
 * Estimates how long the tasks take: the duration of the longest task, plus the time for all tasks if they are packed
 * perfectly into the cluster.
 */
function estimateWorkSeconds(tasks: readonly TaskInFile[], total: Resources): number {
  const packed = tasks.map((task) => {
    const shares = RESOURCE_KINDS.map((kind) => {
      const [needed, available] = [resourceAmount(task, kind), resourceAmount(total, kind)]
      return needed === 0 ? 0 : available === 0 ? 1 : Math.min(1, needed / available)
    })
    return longestDurationOf(task) * (task.count ?? 1) * Math.max(...shares)
  })
  return maxOverItems(tasks, longestDurationOf, 0) + sumOverItems(packed, (one) => one)
}
