import {
  createExpectedGotError,
  type DocumentPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumConfig, QuorumRequestAction } from '../config.ts'
import { totalReplicaVotes } from '../votes.ts'

/** Checks `config.votes`, and rejects the options that have no meaning with weighted voting. */
export function validateReplicaVotes({ votes, nodes, n, scheme, sloppy }: QuorumConfig): ValidationError[] {
  if (votes === undefined) return []
  const errors = withoutItems(Object.keys(votes), nodes).map((name) =>
    createExpectedGotError(['config', 'votes', name], 'the name of a replica', name, nodes),
  )
  // If keys had different replica sets, each key would have a different total, and no single W or R would fit them all.
  if (n < nodes.length)
    errors.push(
      createExpectedGotError('config.n', `${nodes.length}, because with votes every node stores every key`, n),
    )
  if (scheme === 'leader' || scheme === 'everyone')
    errors.push(createExpectedGotError('config.scheme', '"quorum" when replicas have votes', scheme))
  if (sloppy === true)
    errors.push(
      createExpectedGotError('config.sloppy', 'false when replicas have votes, because a fallback node has none', true),
    )
  return errors
}

/** Checks that all replicas together can reach a quorum of this size. */
export function validateQuorumSize(size: number, path: DocumentPath, config: QuorumConfig): ValidationError[] {
  const total = totalReplicaVotes(config)
  if (size <= total) return []
  const limit = config.votes === undefined ? `n = ${total}` : `${total}, the total number of votes`
  return [createExpectedGotError(path, `a number from 1 to ${limit}`, size)]
}

/** Checks the `w` of a put or the `r` of a get. `path` is the position of the action. */
export function validateQuorumSizeOfRequest(
  action: QuorumRequestAction,
  path: DocumentPath,
  config: QuorumConfig,
): ValidationError[] {
  const [field, level] = action.do === 'put' ? ['w', action.w] : ['r', action.r]
  if (level === undefined) return []
  if (config.scheme === 'leader')
    return [createExpectedGotError([...path, field], 'no value with the scheme "leader", which has no quorums', level)]
  return typeof level === 'number' ? validateQuorumSize(level, [...path, field], config) : []
}
