import {
  createExpectedGotError,
  type DocumentPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import { getOrCompute } from '../../collections.ts'
import { mesosMasterNames } from '../state.ts'
import { generateTaskNames } from './specs.ts'

export type RawScenarioObject = Record<string, unknown>

/** Returns the list of objects in the field `name`, or an empty list if that field is not an array. */
export function readObjectListField(fields: RawScenarioObject, name: string): RawScenarioObject[] {
  const found = fields?.[name]
  return Array.isArray(found) ? found : []
}

export type AgentOrFrameworkRole = 'agent' | 'framework'

/** The participants found so far while a scenario is validated: node names, their roles, and each framework's tasks. */
export class NodesDeclaredInScenario {
  /** Whether some names could not be parsed. If so, an unknown name is not necessarily an error. */
  isIncomplete = false
  /** The number of tasks of all frameworks together. */
  tasks = 0

  readonly masters: readonly string[]
  readonly #roles = new Map<unknown, AgentOrFrameworkRole>()
  readonly #removed = new Set<unknown>()
  readonly #tasksOf = new Map<unknown, Set<string>>()

  constructor(masters: number) {
    this.masters = mesosMasterNames(masters)
  }

  /** Adds an agent or a framework. Returns a validation error if the name is already in use. */
  addNode(name: unknown, role: AgentOrFrameworkRole, path: DocumentPath): ValidationError[] {
    if (this.#roles.has(name) || this.masters.includes(name as string)) {
      return [createExpectedGotError(path, 'a name that is not already in use', name)]
    }
    this.#roles.set(name, role)
    return []
  }

  removeNode(name: unknown): void {
    this.#removed.add(name)
  }

  roleOf(name: unknown): AgentOrFrameworkRole | undefined {
    return this.#roles.get(name)
  }

  /** Returns whether the node has been added and not removed. */
  isPresent(name: unknown): boolean {
    return this.#roles.has(name) && !this.#removed.has(name)
  }

  /**
   * Returns the names of all agents, all frameworks or all nodes. Only error messages need the list, so it is built
   * lazily.
   */
  namesOf(role: AgentOrFrameworkRole | 'node'): Iterable<unknown> {
    const list = () =>
      role === 'node'
        ? [...this.masters, ...this.#roles.keys()]
        : [...this.#roles.keys()].filter((name) => this.#roles.get(name) === role)
    return { [Symbol.iterator]: () => list().values() }
  }

  count(role: AgentOrFrameworkRole): number {
    return [...this.namesOf(role)].length
  }

  /** Adds the tasks of a framework. Returns validation errors for duplicate task names. */
  addTasks(framework: RawScenarioObject, path: DocumentPath): ValidationError[] {
    return readObjectListField(framework, 'tasks').flatMap((task, i) =>
      this.addTask(framework.name, task, [...path, 'tasks', i]),
    )
  }

  addTask(framework: unknown, task: RawScenarioObject, path: DocumentPath): ValidationError[] {
    const count = (task.count as number | undefined) ?? 1
    const known = getOrCompute(this.#tasksOf, framework, () => new Set())
    this.tasks += count
    const names = generateTaskNames(task.name as string | undefined, count, known.size)
    const duplicate = names.find((name) => known.has(name))
    for (const name of names) known.add(name)
    return duplicate === undefined
      ? []
      : [createExpectedGotError([...path, 'name'], 'a task name that is unique within the framework', duplicate)]
  }

  /** Returns a validation error for each name that is not an agent at any time in the scenario. */
  validateAgentNames(names: unknown, path: DocumentPath): ValidationError[] {
    if (this.isIncomplete || !Array.isArray(names)) return []
    return names.flatMap((name, i) =>
      this.#roles.get(name) === 'agent'
        ? []
        : [createExpectedGotError([...path, i], 'the name of an agent', name, this.namesOf('agent'))],
    )
  }
}
