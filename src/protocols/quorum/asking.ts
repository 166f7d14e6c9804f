import { safeParse } from 'valibot'
import { errorsFromSchemaIssues, type ValidationError } from '../../engine/scenario/fault.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { type QuorumConfig, quorumActionSchema } from './config.ts'
import type { Name } from './messages.ts'
import { placementOf } from './placement.ts'

/** Validates a put or a get that the user entered. Error paths refer to fields of the form, not of a scenario. */
export function askingFaults(action: ScenarioAction, config: QuorumConfig): ValidationError[] {
  const parsed = safeParse(quorumActionSchema, action)
  if (!parsed.success) return errorsFromSchemaIssues(parsed.issues)
  const faults: ValidationError[] = []
  const client = action.client as Name
  if (config.nodes.includes(client))
    faults.push({ path: 'client', text: `cannot be named ${client}, because a replica has that name` })
  const key = action.key as string
  const replicas = placementOf(config)(key)
  const strangers = ((action.from ?? []) as readonly Name[]).filter((name) => !replicas.includes(name))
  if (strangers.length > 0) {
    const verb = strangers.length === 1 ? 'does' : 'do'
    faults.push({
      path: '',
      text: `${strangers.join(', ')} ${verb} not store key ${key}. Its replica set is ${replicas.join(', ')}.`,
    })
  }
  return faults
}
