import {
  createPropertySuite,
  createVerdictFromViolations,
  nothingToCheckVerdict,
  type Property,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_UNDECIDED,
} from '../../../engine/checker/property.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { QuorumNodeState } from '../messages.ts'
import type { QuorumOperationVerdict } from './checkOperation.ts'
import {
  collectDataForQuorumInvariants,
  type DataForQuorumInvariants,
  trackDataForQuorumInvariants,
} from './invariantInput.ts'

/** Reports the clients whose gets failed a check. Before the first successful get, there is nothing to check. */
function checkAllGets(
  { hasSuccessfulGet, wrongGets }: DataForQuorumInvariants,
  check: 'overlaps' | 'fresh' | 'known',
): PropertyVerdict {
  if (!hasSuccessfulGet) return nothingToCheckVerdict('no reads yet')
  const failed = wrongGets.filter(({ judgement }) => !(judgement as QuorumOperationVerdict).get?.[check])
  return createVerdictFromViolations(distinctItems(failed.map(({ node }) => node)))
}

function putsAreStored({ keys }: DataForQuorumInvariants): PropertyVerdict {
  if (!keys.some(({ hasSuccessfulPut }) => hasSuccessfulPut)) return nothingToCheckVerdict('no completed writes yet')
  return createVerdictFromViolations(keys.filter(({ isOnWriteQuorum }) => !isOnWriteQuorum).map(({ key }) => key))
}

function replicasAgree({ keys }: DataForQuorumInvariants): PropertyVerdict {
  const stored = keys.filter(({ isStored }) => isStored)
  if (stored.length === 0) return nothingToCheckVerdict('no data yet')
  if (!stored.some(({ hasLiveReplica }) => hasLiveReplica)) return nothingToCheckVerdict('all replicas are down')

  return createVerdictFromViolations(distinctItems(stored.flatMap(({ outdatedReplicas }) => outdatedReplicas)))
}

/** The invariants of the quorum lab. Some of them hold only in certain configurations. */
const properties: readonly (Property & { readonly check: (input: DataForQuorumInvariants) => PropertyVerdict })[] = [
  {
    name: 'EveryPutOnWReplicas',
    label: 'Writes are kept on W replicas',
    violationLabel: 'A write is on too few replicas',
    meaning: 'The value of every successful write, or a newer value, is stored on at least W replicas.',
    kind: 'always',
    check: putsAreStored,
  },
  {
    name: 'SetsOverlap',
    label: 'Quorums overlap',
    violationLabel: 'Quorums do not overlap',
    meaning:
      'Every read quorum includes a replica that acknowledged the latest completed write. W + R > N guarantees this overlap.',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, 'overlaps'),
  },
  {
    name: 'FreshReads',
    label: 'No stale reads',
    violationLabel: 'A read is stale',
    meaning:
      'No read returns a value older than the last write that completed before the read began. A read may also return a write that is still in progress (regular register, Lamport 1986).',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, 'fresh'),
  },
  {
    name: 'Linearizable',
    label: 'Linearizable',
    violationLabel: 'Not linearizable',
    meaning:
      'Every operation appears to take effect at one instant between its call and its return, as if there were only one replica (Herlihy and Wing 1990). If the check needs more than 2000 search states, it stops without a result.',
    kind: 'always',
    isViolationPermanent: true,
    check: ({ isAnswered, violators: { clients, isUndecided } }) => {
      if (!isAnswered) return nothingToCheckVerdict('no completed operations yet')
      return clients.length === 0 && isUndecided ? VERDICT_UNDECIDED : createVerdictFromViolations(clients)
    },
  },
  {
    name: 'NoInventedValues',
    label: 'No invented values',
    violationLabel: 'A read returned a value never written',
    meaning: 'Every value that a read returns was written by some client.',
    kind: 'always',
    isViolationPermanent: true,
    check: (input) => checkAllGets(input, 'known'),
  },
  {
    name: 'ReplicasAgree',
    label: 'Replicas agree',
    meaning:
      'All live replicas of a key eventually store the same version (eventual consistency; Dynamo 2007, section 4).',
    kind: 'eventually',
    check: replicasAgree,
  },
]

export const quorumProperties: PropertySuite<QuorumNodeState> = createPropertySuite(
  collectDataForQuorumInvariants,
  properties,
  (world) => {
    const currentInput = trackDataForQuorumInvariants(world)
    let last: { input: DataForQuorumInvariants; verdicts: PropertyVerdict[] } | undefined
    return {
      sent: () => {},
      ended: () => {},
      verdicts() {
        const input = currentInput()
        if (last?.input !== input) last = { input, verdicts: properties.map(({ check }) => check(input)) }
        return last.verdicts
      },
    }
  },
)
