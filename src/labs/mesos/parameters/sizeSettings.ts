import type { Recording } from '../../../engine/record/recording.ts'
import { findByName, namesOfItems } from '../../../engine/text/collections.ts'
import type { MesosCommand } from '../../../protocols/mesos/messages.ts'
import type { ResourceKind, Resources } from '../../../protocols/mesos/resources.ts'
import type { MesosScenario } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs, toMesosTaskSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { findFrameworkSettings, withFrameworkSettings } from './frameworkSettings.ts'
import { withAgentCapacity } from './resizeCluster.ts'

/** The place in a scenario that sets a size: an entry of the configuration, or the action that adds the thing. */
export interface SizeSetting {
  /** One agent, or the identical tasks of one entry. */
  readonly names: readonly string[]
  readonly size: Resources
  withAmount(scenario: MesosScenario, kind: ResourceKind, amount: number): MesosScenario
}

export function findAgentSizeSetting({ config, actions }: MesosScenario, name: string): SizeSetting | undefined {
  const configured = findByName(toAgentSpecs(config.agents), name)
  const added = actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))
  const size = configured ?? findByName(added, name)
  if (size === undefined) return undefined
  return {
    names: [name],
    size,
    withAmount: (old, kind, amount) =>
      configured
        ? { ...old, config: withAgentCapacity(old.config, name, kind, amount) }
        : {
            ...old,
            actions: old.actions.map((action) =>
              action.do === 'addAgent' && action.agent.name === name
                ? { ...action, agent: { ...action.agent, [kind]: amount } }
                : action,
            ),
          },
  }
}

const listSubmissions = ({ actions }: MesosScenario) => actions.filter((action) => action.do === 'submit')

export function listTaskSizeSettings(
  scenario: MesosScenario,
  { steps }: Pick<Recording, 'steps'>,
  framework: string,
): SizeSetting[] {
  const entries = findFrameworkSettings(scenario, framework)?.tasks ?? []
  const names = namesOfItems(toMesosTaskSpecs(entries))
  const configured = entries.map(
    (entry): SizeSetting => ({
      names: names.splice(0, entry.count),
      size: entry,
      withAmount: (old, kind, amount) =>
        withFrameworkSettings(old, framework, {
          tasks: entries.map((other) => (other === entry ? { ...entry, [kind]: amount } : other)),
        }),
    }),
  )
  // A submitted task gets its number during the run, so only the recording knows its name.
  const submitted = steps.flatMap(({ kind, node, input, action: index = -1 }): SizeSetting[] => {
    const [command, action] = [input as MesosCommand, scenario.actions[index]]
    if (kind !== 'command' || node !== framework || command.do !== 'submit' || action?.do !== 'submit') return []
    // An edit may restore other actions, which shifts the index in the whole list.
    const position = listSubmissions(scenario).indexOf(action)
    const withAmount: SizeSetting['withAmount'] = (old, resource, amount) => {
      const edited = listSubmissions(old)[position]
      const actions = old.actions.map((other) =>
        other === edited ? { ...edited, task: { ...edited.task, [resource]: amount } } : other,
      )
      return { ...old, actions }
    }
    return [{ names: namesOfItems(command.tasks), size: action.task, withAmount }]
  })
  return [...configured, ...submitted]
}
