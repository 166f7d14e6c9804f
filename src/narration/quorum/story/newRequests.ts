// The requests that could follow a run, to be tried in a copy of it or suggested to the user.
import { isNodeUp, type UserOperation } from '../../../engine/kernel/world.ts'
import type { QuorumActionInput } from '../../../protocols/quorum/config.ts'
import { isPutRequest } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { inspectLatestKey } from './finalState.ts'
import type { FinishedQuorumRun, QuorumValue } from './finding.ts'

export interface QuorumRisk extends QuorumValue {
  /** Actions after which the failure happens. The last action is the request that fails. */
  readonly demonstration?:
    | (Pick<SuggestedChange, 'question' | 'label'> & { readonly actions: readonly QuorumActionInput[] })
    | undefined
}

/** Returns the key, its replicas and the clients for further requests. */
export function prepareRequests(run: FinishedQuorumRun, { key, replicas, newest, written } = inspectLatestKey(run)) {
  const { operations } = run.end
  // A crashed client counts too. Otherwise its crash would seem to remove a risk.
  const writer = String(operations.findLast(isPutRequest)?.node ?? 'writer')
  const other = operations.findLast(({ node }) => node !== writer)?.node
  const reader = String(other ?? (writer === 'reader' ? 'client' : 'reader'))
  const value = `${newest?.value ?? 'v0'}`.slice(0, 50).replace(/\d{0,9}$/, (digits) => `${Number(digits || 1) + 1}`)
  return {
    key,
    replicas,
    written,
    put: { do: 'put', client: writer, key, value },
    get: { do: 'get', client: reader, key },
  } as const
}

export const recoverAll = ({ end }: FinishedQuorumRun): QuorumActionInput[] =>
  end.addresses.flatMap((node) => (isNodeUp(end, node) ? [] : { do: 'recover', node: String(node) }))

/** Sends a request in a copy of the final state. A crashed client recovers first. */
export const tryRequest = (
  run: FinishedQuorumRun,
  request: QuorumActionInput & { readonly client: string },
  before: readonly QuorumActionInput[] = [],
): UserOperation | undefined => run.tryActions([{ do: 'recover', node: request.client }, ...before, request])?.at(-1)
