import { formatDocumentPath, type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { actionFaults } from './actionFaults.ts'
import { bends } from './bends.ts'
import { Cast, type Fields, listAt, type Path, type Sound } from './cast.ts'
import { MESOS_LIMITS, mesosActionSchema, mesosConfigSchema } from './config.ts'
import { reportFaults } from './load.ts'
import { mesosProperties } from './properties.ts'

/** The format of Mesos scenarios: the schema and the checks that involve several fields. */
export const mesosFormat: ScenarioFormat = {
  schema: scenarioSchema('mesos', mesosConfigSchema, mesosActionSchema),
  properties: mesosProperties.properties.map((property) => property.name),
  mutations: bends,
  check(document, sound) {
    if (typeof document.config !== 'object' || document.config === null) return []
    const config = document.config as Fields
    const cast = new Cast(sound(['config', 'masters']) ? Number(config.masters ?? 1) : 1)
    const faults = [
      ...agentFaults(config, cast, sound),
      ...frameworkFaults(config, cast, sound),
      ...quotaFaults(document, sound),
    ]
    const ofActions = actionFaults(document, cast, sound)
    return [
      ...faults,
      ...ofActions,
      ...preferenceFaults(config, cast, sound),
      ...tooMany(cast),
      ...(faults.length + ofActions.length === 0 ? reportFaults(document, sound) : []),
    ]
  },
}

function agentFaults(config: Fields, cast: Cast, sound: Sound): ValidationError[] {
  if (!sound(['config', 'agents'])) cast.isIncomplete = true
  const { agents } = config
  if (!Array.isArray(agents)) {
    if (!sound(['config', 'agents']) || agents === undefined) return []
    const { count } = agents as { count: number }
    for (let i = 1; i <= count; i++) cast.addNode(`S${i}`, 'agent', ['config', 'agents'])
    return []
  }
  return agents.flatMap((agent: Fields, i) => {
    const path = ['config', 'agents', i, 'name']
    return sound(path) && sound(path.slice(0, 3)) ? cast.addNode(agent.name, 'agent', path) : []
  })
}

function frameworkFaults(config: Fields, cast: Cast, sound: Sound): ValidationError[] {
  if (!sound(['config', 'frameworks'])) cast.isIncomplete = true
  return listAt(config, 'frameworks').flatMap((framework, i) => {
    const path = ['config', 'frameworks', i]
    if (!sound(path)) return []
    return [...cast.addNode(framework.name, 'framework', [...path, 'name']), ...cast.addTasks(framework, path)]
  })
}

/** Checks that each role has at most one initial quota, and that no guarantee exceeds its limit. */
function quotaFaults(document: Fields, sound: Sound): ValidationError[] {
  const soundOf = (quotas: Fields[], path: Path) =>
    quotas.map((quota, i) => ({ quota, path: [...path, i] })).filter((one) => sound(one.path))
  const given = soundOf(listAt(document.config as Fields, 'quota'), ['config', 'quota'])
  const set = soundOf(listAt(document, 'actions'), ['actions']).filter(({ quota }) => quota.do === 'setQuota')
  const roles = given.map(({ quota }) => quota.role)
  const repeated = given.flatMap(({ quota: { role }, path }, i) =>
    roles.indexOf(role) < i
      ? [validationError(formatDocumentPath([...path, 'role']), 'a role that does not already have a quota', role)]
      : [],
  )
  return [...repeated, ...[...given, ...set].flatMap(({ quota, path }) => beyondLimit(quota, path))]
}

function beyondLimit(quota: Fields, path: Path): ValidationError[] {
  const limit = (quota.limit ?? {}) as Readonly<Record<string, number>>
  return Object.entries(limit).flatMap(([kind, most]) =>
    Number(quota[kind] ?? 0) > most
      ? [validationError(formatDocumentPath([...path, kind]), `at most ${most}, the role’s limit`, quota[kind])]
      : [],
  )
}

/** Checks that every preferred agent of a task exists at the start or is added later. */
function preferenceFaults(config: Fields, cast: Cast, sound: Sound): ValidationError[] {
  return listAt(config, 'frameworks').flatMap((framework, f) =>
    listAt(framework, 'tasks').flatMap((task, t) => {
      const path = ['config', 'frameworks', f, 'tasks', t, 'prefers']
      return sound(path) && sound(path.slice(0, 5)) ? cast.validateAgentNames(task.prefers, path) : []
    }),
  )
}

function tooMany(cast: Cast): ValidationError[] {
  const faults: ValidationError[] = []
  const limit = (path: string, what: string, most: number, found: number) => {
    if (found > most) faults.push(validationError(path, `at most ${most} ${what} in total`, found))
  }
  limit('config.agents', 'agents', MESOS_LIMITS.agents, cast.count('agent'))
  limit('config.frameworks', 'frameworks', MESOS_LIMITS.frameworks, cast.count('framework'))
  limit('config.frameworks', 'tasks', MESOS_LIMITS.tasks, cast.tasks)
  return faults
}
