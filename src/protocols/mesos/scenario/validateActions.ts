import {
  createExpectedGotError,
  type DocumentPath,
  type IsValidAtPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import { DownNodeTracker } from '../../downNodes.ts'
import { validatePartitionGroups } from '../../validatePartitionGroups.ts'
import type { MesosActionInput } from './config.ts'
import {
  type AgentOrFrameworkRole,
  type NodesDeclaredInScenario,
  type RawScenarioObject,
  readObjectListField,
} from './roster.ts'

/**
 * Validates the actions in order, and tracks which nodes are in the cluster after each action.
 *
 * An action with `at_step` runs at a given step of the simulation, so its place in the order is unknown. For such an
 * action, it is enough that each node that it names exists at some time. For the same reason, any other action may name
 * a node that such an action adds.
 */
export function validateMesosActions(
  document: RawScenarioObject,
  roster: NodesDeclaredInScenario,
  isValidAt: IsValidAtPath,
): ValidationError[] {
  if (!Array.isArray(document.actions)) return []
  const actions = document.actions as MesosActionInput[]
  const errors: ValidationError[] = []
  const down = new DownNodeTracker(
    actions.filter((action, i) => isValidAt(['actions', i]) && action.at_step !== undefined).map(({ node }) => node),
  )
  const interventions = actions.flatMap((action, i): [MesosActionInput, DocumentPath][] =>
    isValidAt(['actions', i]) && action.at_step !== undefined ? [[action, ['actions', i]]] : [],
  )
  for (const [action, path] of interventions) errors.push(...registerAddedNode(action, path, roster))
  actions.forEach((action, i) => {
    const path = ['actions', i]
    if (!isValidAt(path)) {
      roster.isIncomplete = true
      return
    }
    if (action.at_step === undefined) errors.push(...validateAndApplyAction(action, path, roster, down))
  })
  for (const [action, path] of interventions) errors.push(...registerSubmittedTasks(action, path, roster))
  for (const [action, path] of interventions)
    errors.push(...validateNames(action, path, roster, (name) => roster.roleOf(name)))
  return errors
}

/** Validates an action against the current cluster membership, then applies the action's changes to that membership. */
function validateAndApplyAction(
  action: MesosActionInput,
  path: DocumentPath,
  roster: NodesDeclaredInScenario,
  down: DownNodeTracker,
): ValidationError[] {
  const currentRoleOf = (name: unknown) => (roster.isPresent(name) ? roster.roleOf(name) : undefined)
  const errors = [
    ...registerAddedNode(action, path, roster),
    ...registerSubmittedTasks(action, path, roster),
    ...validateNames(action, path, roster, currentRoleOf),
  ]
  const { do: verb, node } = action
  if (verb === 'crash') down.crash(node)
  // The action crashes the leader, but the leader is known only during the run. So any master may be down afterward.
  else if (verb === 'failMaster') down.crashSomeOf(roster.masters)
  else if (verb === 'recover' && errors.length === 0) errors.push(...down.recover(node, [...path, 'node']))
  else if (action.do === 'removeAgent') roster.removeNode(action.agent)
  else if (action.do === 'removeFramework') roster.removeNode(action.framework)
  return errors
}

/** Records the agent that an action adds, or the framework with its tasks. Returns errors for duplicate names. */
function registerAddedNode(
  action: MesosActionInput,
  path: DocumentPath,
  roster: NodesDeclaredInScenario,
): ValidationError[] {
  if (action.do === 'addAgent') {
    return roster.addNode(action.agent.name, 'agent', [...path, 'agent', 'name'])
  }
  if (action.do === 'addFramework') {
    const { framework } = action
    return [
      ...roster.addNode(framework.name, 'framework', [...path, 'framework', 'name']),
      ...roster.addTasks(framework, [...path, 'framework']),
    ]
  }
  return []
}

function registerSubmittedTasks(
  action: MesosActionInput,
  path: DocumentPath,
  roster: NodesDeclaredInScenario,
): ValidationError[] {
  return action.do === 'submit' ? roster.addTask(action.framework, action.task, [...path, 'task']) : []
}

const NODE_NOUNS = { agent: 'an agent', framework: 'a framework', node: 'a master, agent or framework' }

type RoleOf = (name: unknown) => AgentOrFrameworkRole | undefined

/** Checks that every name in an action refers to a node of the right kind. */
function validateNames(
  action: RawScenarioObject,
  path: DocumentPath,
  roster: NodesDeclaredInScenario,
  roleOf: RoleOf,
): ValidationError[] {
  if (roster.isIncomplete) return []
  const describeExpected = (name: unknown, role: AgentOrFrameworkRole | 'node'): string | undefined => {
    const found = roleOf(name)
    const isNode = found !== undefined || roster.masters.includes(name as string)
    if (role === 'node' ? isNode : found === role) return undefined
    return `the name of ${NODE_NOUNS[role]} that exists at that time`
  }
  const requireRole = (name: unknown, role: AgentOrFrameworkRole | 'node', where: DocumentPath): ValidationError[] => {
    const expected = typeof name === 'string' ? describeExpected(name, role) : undefined
    return expected === undefined
      ? []
      : [createExpectedGotError([...path, ...where], expected, name, roster.namesOf(role))]
  }

  const groups = Array.isArray(action.groups) ? action.groups : []
  const task = (action.do === 'submit' ? action.task : undefined) as RawScenarioObject | undefined
  return [
    ...requireRole(action.node, 'node', ['node']),
    ...requireRole(action.agent, 'agent', ['agent']),
    ...requireRole(action.framework, 'framework', ['framework']),
    ...readObjectListField(action, 'launches').flatMap(({ agent }, i) =>
      requireRole(agent, 'agent', ['launches', i, 'agent']),
    ),
    ...readObjectListField(action, 'agents').flatMap((agent, i) => requireRole(agent, 'agent', ['agents', i])),
    ...validatePartitionGroups(
      groups,
      [...path, 'groups'],
      (name) => describeExpected(name, 'node'),
      roster.namesOf('node'),
    ),
    ...(task === undefined ? [] : roster.validateAgentNames(task.prefers, [...path, 'task', 'prefers'])),
  ]
}
