import { safeParse } from 'valibot'
import { errorsFromSchemaIssues, type ValidationError } from '../../../engine/scenario/createExpectedGotError.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumRequestAction } from '../config.ts'
import { type QuorumConfig, quorumActionSchema } from '../config.ts'
import { createReplicaPlacement } from '../placement.ts'
import { validateQuorumSizeOfRequest } from './validateVotes.ts'

/** Validates a put or a get that the user entered. Error paths refer to fields of the form, not of a scenario. */
export function validateQuorumRequest(action: QuorumRequestAction, config: QuorumConfig): ValidationError[] {
  const parsed = safeParse(quorumActionSchema, action)
  if (!parsed.success) return errorsFromSchemaIssues(parsed.issues)
  const errors = validateQuorumSizeOfRequest(action, [], config)
  const { client, key } = action
  if (config.nodes.includes(client))
    errors.push({ path: 'client', text: `cannot be named ${client}, because a replica has that name` })
  const replicas = createReplicaPlacement(config)(key)
  const nonReplicas = withoutItems(action.do === 'get' ? (action.from ?? []) : [], replicas)
  if (nonReplicas.length > 0) {
    const verb = nonReplicas.length === 1 ? 'does' : 'do'
    errors.push({
      path: '',
      text: `${nonReplicas.join(', ')} ${verb} not store key ${key}. Its replica set is ${replicas.join(', ')}.`,
    })
  }
  return errors
}
