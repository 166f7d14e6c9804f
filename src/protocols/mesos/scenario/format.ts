import {
  createExpectedGotError,
  type DocumentPath,
  type IsValidAtPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../../engine/scenario/schema.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { validateAtMost } from '../../formatChecks.ts'
import { mesosProperties } from '../invariants/properties.ts'
import { mesosMutations } from '../mutations.ts'
import type { MesosScenario } from './config.ts'
import { MESOS_LIMITS, mesosActionSchema, mesosConfigSchema } from './config.ts'
import { validateAgentReportInterval } from './reportInterval.ts'
import { NodesDeclaredInScenario, type RawScenarioObject, readObjectListField } from './roster.ts'
import { validateMesosActions } from './validateActions.ts'

/** The format of Mesos scenarios: the schema and the checks that involve several fields. */
export const mesosScenarioFormat: ScenarioParsingRules<MesosScenario> = {
  schema: scenarioSchema('mesos', mesosConfigSchema, mesosActionSchema),
  properties: namesOfItems(mesosProperties.properties),
  mutations: mesosMutations,
  check(document, isValidAt) {
    if (typeof document.config !== 'object' || document.config === null) return []
    const config = document.config as RawScenarioObject
    const roster = new NodesDeclaredInScenario(isValidAt(['config', 'masters']) ? Number(config.masters ?? 1) : 1)
    const context = { config, roster, isValidAt }
    const errors = [...validateAgents(context), ...validateFrameworks(context), ...validateQuotas(document, isValidAt)]
    const actionErrors = validateMesosActions(document, roster, isValidAt)
    return [
      ...errors,
      ...actionErrors,
      ...validatePreferredAgents(context),
      ...validateTotals(roster),
      ...(errors.length + actionErrors.length === 0 ? validateAgentReportInterval(document, isValidAt) : []),
    ]
  },
}

/** A config that has not been validated yet, and the nodes found in it so far. */
interface ConfigUnderCheck {
  readonly config: RawScenarioObject
  readonly roster: NodesDeclaredInScenario
  readonly isValidAt: IsValidAtPath
}

function validateAgents({ config, roster, isValidAt }: ConfigUnderCheck): ValidationError[] {
  if (!isValidAt(['config', 'agents'])) roster.isIncomplete = true
  const { agents } = config
  if (!Array.isArray(agents)) {
    if (!isValidAt(['config', 'agents']) || agents === undefined) return []
    const { count } = agents as { count: number }
    for (let i = 1; i <= count; i++) roster.addNode(`S${i}`, 'agent', ['config', 'agents'])
    return []
  }
  return agents.flatMap((agent: RawScenarioObject, i) => {
    const path = ['config', 'agents', i, 'name']
    return isValidAt(path) && isValidAt(path.slice(0, 3)) ? roster.addNode(agent.name, 'agent', path) : []
  })
}

function validateFrameworks({ config, roster, isValidAt }: ConfigUnderCheck): ValidationError[] {
  if (!isValidAt(['config', 'frameworks'])) roster.isIncomplete = true
  return readObjectListField(config, 'frameworks').flatMap((framework, i) => {
    const path = ['config', 'frameworks', i]
    if (!isValidAt(path)) return []
    return [...roster.addNode(framework.name, 'framework', [...path, 'name']), ...roster.addTasks(framework, path)]
  })
}

/** Checks that each role has at most one initial quota, and that no quota guarantees more than its own limit allows. */
function validateQuotas(document: RawScenarioObject, isValidAt: IsValidAtPath): ValidationError[] {
  const validQuotas = (quotas: RawScenarioObject[], path: DocumentPath) =>
    quotas.map((quota, i) => ({ quota, path: [...path, i] })).filter((item) => isValidAt(item.path))
  const given = validQuotas(readObjectListField(document.config as RawScenarioObject, 'quota'), ['config', 'quota'])
  const set = validQuotas(readObjectListField(document, 'actions'), ['actions']).filter(
    ({ quota }) => quota.do === 'setQuota',
  )
  const roles = given.map(({ quota }) => quota.role)
  const repeated = given.flatMap(({ quota: { role }, path }, i) =>
    roles.indexOf(role) < i
      ? [createExpectedGotError([...path, 'role'], 'a role that does not already have a quota', role)]
      : [],
  )
  return [...repeated, ...[...given, ...set].flatMap(({ quota, path }) => validateGuarantee(quota, path))]
}

function validateGuarantee(quota: RawScenarioObject, path: DocumentPath): ValidationError[] {
  const limit = (quota.limit ?? {}) as Readonly<Record<string, number>>
  return Object.entries(limit).flatMap(([kind, max]) =>
    Number(quota[kind] ?? 0) > max
      ? [createExpectedGotError([...path, kind], `at most ${max}, the role’s limit`, quota[kind])]
      : [],
  )
}

/** Checks that every preferred agent of a task exists at the start or is added later. */
function validatePreferredAgents({ config, roster, isValidAt }: ConfigUnderCheck): ValidationError[] {
  return readObjectListField(config, 'frameworks').flatMap((framework, f) =>
    readObjectListField(framework, 'tasks').flatMap((task, t) => {
      const path = ['config', 'frameworks', f, 'tasks', t, 'prefers']
      return isValidAt(path) && isValidAt(path.slice(0, 5)) ? roster.validateAgentNames(task.prefers, path) : []
    }),
  )
}

function validateTotals(roster: NodesDeclaredInScenario): ValidationError[] {
  return [
    ...validateAtMost('config.agents', MESOS_LIMITS.agents, 'agents in total', roster.count('agent')),
    ...validateAtMost('config.frameworks', MESOS_LIMITS.frameworks, 'frameworks in total', roster.count('framework')),
    ...validateAtMost('config.frameworks', MESOS_LIMITS.tasks, 'tasks in total', roster.tasks),
  ]
}
