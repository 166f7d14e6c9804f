import { type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import { type Fields, listAt, type Sound } from './cast.ts'
import { type MesosConfig, REPORT_INTERVAL_s, type TaskConfig } from './config.ts'
import { amountOf, KINDS, type Resources, sum } from './resources.ts'
import { agentSpecs } from './specs.ts'

type TaskInFile = Partial<Pick<TaskConfig, 'count' | 'duration_s'>> & Resources

/**
 * Maximum number of agent reports in a run. Reports are most of the steps of a long run, and the page records every
 * step.
 */
const MAX_REPORTS = 500_000

/**
 * Rejects a scenario that would produce too many agent reports. Agents report throughout a run, so a long run with many
 * agents and a short interval would consist almost entirely of reports. The error names the shortest allowed interval.
 * The check is skipped unless the schema has accepted the config, the actions and `until_ms`.
 */
export function reportFaults(document: Fields, sound: Sound): ValidationError[] {
  if (!sound(['config']) || !sound(['actions']) || !sound(['until_ms'])) return []
  const config = document.config as Fields
  const agents = agentSpecs(config.agents as MesosConfig['agents'])
  const tasks = [...listAt(config, 'frameworks').flatMap(tasksOf), ...tasksOfScript(document)]
  const seconds = scriptedSeconds(document) + workSeconds(tasks, sum(agents))
  const least_s = Math.ceil((seconds * agents.length * 10) / MAX_REPORTS) / 10
  const interval_s = (config.report_interval_s as number | undefined) ?? REPORT_INTERVAL_s
  if (interval_s >= least_s) return []
  return [
    validationError(
      'config.report_interval_s',
      `at least ${least_s} for this number of agents and this run length`,
      interval_s,
    ),
  ]
}

/** Returns how many seconds the scenario's actions and `until_ms` make the run wait. */
function scriptedSeconds(document: Fields): number {
  const ends_ms = [document, ...listAt(document, 'actions')].map(({ until_ms, at_ms }) =>
    Number(until_ms ?? at_ms ?? 0),
  )
  const waits_s = listAt(document, 'actions').map(({ seconds }) => Number(seconds ?? 0))
  return Math.max(...ends_ms) / 1000 + waits_s.reduce((all, one) => all + one, 0)
}

/** Returns a framework's tasks as written in the file, before defaults are applied. */
function tasksOf(framework: Fields): TaskInFile[] {
  return listAt(framework, 'tasks') as unknown as TaskInFile[]
}

function tasksOfScript(document: Fields): TaskInFile[] {
  return listAt(document, 'actions').flatMap(({ do: verb, task, framework }) => {
    if (verb === 'submit') return [task as TaskInFile]
    return verb === 'addFramework' ? tasksOf(framework as Fields) : []
  })
}

/**
 * Estimates how long the tasks take: the duration of the longest task, plus the time for all tasks if they are packed
 * perfectly into the cluster.
 */
function workSeconds(tasks: readonly TaskInFile[], total: Resources): number {
  const packed = tasks.map((task) => {
    const shares = KINDS.map((kind) => {
      const [needed, there] = [amountOf(task, kind), amountOf(total, kind)]
      return needed === 0 ? 0 : there === 0 ? 1 : Math.min(1, needed / there)
    })
    return (task.duration_s ?? 0) * (task.count ?? 1) * Math.max(...shares)
  })
  return Math.max(0, ...tasks.map(({ duration_s }) => duration_s ?? 0)) + packed.reduce((all, one) => all + one, 0)
}
