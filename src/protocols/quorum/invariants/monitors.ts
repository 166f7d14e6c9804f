import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../../engine/run/invariantMonitor.ts'
import type { QuorumNodeState, QuorumRequest } from '../messages.ts'
import { didOperationSucceed, findPutsNotSuperseded } from './checkOperation.ts'
import { areLatestPutsOnWriteQuorum } from './properties.ts'

export function createQuorumInvariantMonitors(world: World<QuorumNodeState>): InvariantMonitors {
  /** For each key, the acknowledged puts that no other put supersedes. */
  const latestByKey = new Map<string, UserOperation[]>()

  function lacksReplicas(key: string): boolean {
    const latest = latestByKey.get(key) ?? []
    const replicas = (latest[0]?.description as QuorumRequest | undefined)?.replicas ?? []
    const copies = replicas.map((name) => {
      const state = world.state(name)
      return {
        name,
        up: world.status(name) === 'up',
        copy: state?.role === 'replica' ? state.copies[key] : undefined,
      }
    })
    return !areLatestPutsOnWriteQuorum({ latest, copies })
  }

  return {
    EveryPutOnWReplicas: {
      afterReturn(operation) {
        const { do: verb, key } = operation.description as QuorumRequest
        if (verb !== 'put' || !didOperationSucceed(operation)) return false
        const puts = [...(latestByKey.get(key) ?? []), operation].sort((a, b) => a.id - b.id)
        latestByKey.set(key, findPutsNotSuperseded(puts))
        return lacksReplicas(key)
      },
      afterStep(node, input) {
        if (world.state(node)?.role !== 'replica') return false
        // A message that names a key changes no other key.
        const { key } = Object(input) as { key?: string }
        return key === undefined ? [...latestByKey.keys()].some(lacksReplicas) : lacksReplicas(key)
      },
    },
  }
}
