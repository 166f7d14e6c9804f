import { formatDocumentPath, type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import { DownNodes } from '../downNodes.ts'
import { groupFaults } from '../groupFaults.ts'
import { type Cast, type Fields, listAt, type Path, type Sound } from './cast.ts'

/**
 * Validates the actions in order and tracks which nodes are in the cluster after each one. Interventions (`at_step`)
 * happen at an unknown point in that order, so only their names are checked, and the nodes that they add count as
 * present.
 */
export function actionFaults(document: Fields, cast: Cast, sound: Sound): ValidationError[] {
  if (!Array.isArray(document.actions)) return []
  const actions = document.actions as Fields[]
  const faults: ValidationError[] = []
  const down = new DownNodes(
    actions.filter((action, i) => sound(['actions', i]) && action.at_step !== undefined).map(({ node }) => node),
  )
  const later: [Fields, Path][] = []
  actions.forEach((action, i) => {
    const path = ['actions', i]
    if (!sound(path)) {
      cast.isIncomplete = true
      return
    }
    if (action.at_step !== undefined) later.push([action, path])
    else faults.push(...faultsOf(action, path, cast, down))
  })
  for (const [action, path] of later) faults.push(...entranceOf(action, path, cast))
  for (const [action, path] of later) faults.push(...namesIn(action, path, cast, (name) => cast.roleOf(name)))
  return faults
}

/** Validates an action against the current cluster membership, then applies the action's changes to that membership. */
function faultsOf(action: Fields, path: Path, cast: Cast, down: DownNodes): ValidationError[] {
  const there = (name: unknown) => (cast.isPresent(name) ? cast.roleOf(name) : undefined)
  const faults = [...entranceOf(action, path, cast), ...namesIn(action, path, cast, there)]
  const { do: verb, node } = action
  if (verb === 'crash' || verb === 'fail') down.crash(node)
  // Which master is the leader at that time is known only during the run.
  else if (verb === 'failMaster') down.crashSomeOf(cast.masters)
  else if (verb === 'recover' && faults.length === 0) faults.push(...down.recover(node, [...path, 'node']))
  else if (verb === 'removeAgent' || verb === 'removeFramework') cast.removeNode(action.agent ?? action.framework)
  return faults
}

/** Records the agent, framework or tasks that an action adds. Returns errors for duplicate names. */
function entranceOf(action: Fields, path: Path, cast: Cast): ValidationError[] {
  if (action.do === 'addAgent') {
    return cast.addNode((action.agent as Fields).name, 'agent', [...path, 'agent', 'name'])
  }
  if (action.do === 'addFramework') {
    const framework = action.framework as Fields
    return [
      ...cast.addNode(framework.name, 'framework', [...path, 'framework', 'name']),
      ...cast.addTasks(framework, [...path, 'framework']),
    ]
  }
  return action.do === 'submit' ? cast.addTask(action.framework, action.task as Fields, [...path, 'task']) : []
}

type RoleOf = (name: unknown) => 'agent' | 'framework' | undefined

/** Checks that every name in an action refers to a node of the right kind. */
function namesIn(action: Fields, path: Path, cast: Cast, roleOf: RoleOf): ValidationError[] {
  if (cast.isIncomplete) return []
  const wordsFor = (name: unknown, role: 'agent' | 'framework' | 'node'): string | undefined => {
    const found = roleOf(name)
    const isNode = found !== undefined || cast.masters.includes(name as string)
    if (role === 'node' ? isNode : found === role) return undefined
    const one = { agent: 'the name of an agent', framework: 'the name of a framework' }
    return `${role === 'node' ? 'the name of a master, agent or framework' : one[role]} that exists at that time`
  }
  const demand = (name: unknown, role: 'agent' | 'framework' | 'node', where: Path): ValidationError[] => {
    const words = typeof name === 'string' ? wordsFor(name, role) : undefined
    return words === undefined
      ? []
      : [validationError(formatDocumentPath([...path, ...where]), words, name, cast.namesOf(role))]
  }
  const agents = Array.isArray(action.agents) ? action.agents : []
  const groups = Array.isArray(action.groups) ? action.groups : []
  const task = (action.do === 'submit' ? action.task : undefined) as Fields | undefined
  return [
    ...demand(action.node, 'node', ['node']),
    ...demand(action.agent, 'agent', ['agent']),
    ...demand(action.framework, 'framework', ['framework']),
    ...listAt(action, 'launches').flatMap(({ agent }, i) => demand(agent, 'agent', ['launches', i, 'agent'])),
    ...agents.flatMap((agent, i) => demand(agent, 'agent', ['agents', i])),
    ...groupFaults(groups, [...path, 'groups'], (name) => wordsFor(name, 'node'), cast.namesOf('node')),
    ...(task === undefined ? [] : cast.validateAgentNames(task.prefers, [...path, 'task', 'prefers'])),
  ]
}
