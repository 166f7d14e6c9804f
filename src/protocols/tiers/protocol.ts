import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { commandTo } from '../../engine/kernel/instruction.ts'
import { type Address, type Behavior, callSegment, errorSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol, StuckWork } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { validationError } from '../../engine/scenario/validationError.ts'
import { createCacheReplicaRole } from './cacheReplica.ts'
import { TIERS_USERS, type TiersAction, type TiersConfig } from './config.ts'
import { tiersFormat } from './format.ts'
import { createTiersMessageDelay } from './latencies.ts'
import { createTiersListing } from './listing.ts'
import {
  formatTiersMessage,
  type TiersCommand,
  type TiersMessage,
  type TiersRole,
  type TiersState,
  type TiersTimer,
} from './messages.ts'
import { tiersModelCheckSpec } from './modelCheckSpec.ts'
import { DATABASE_NODE, INDEX_NODE, JOBS_NODE, LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'
import { describeTiersParameters } from './parameters.ts'
import { createInitialTiersNodes } from './population.ts'
import { checkPageIsStale, getTiersRequest, isStalePage, tiersProperties } from './properties.ts'
import { buildTiersResult, getTiersLatency } from './result.ts'
import { backgroundJobsRole, indexServerRole, tiersDatabaseRole } from './secondTier.ts'
import { loadBalancerRole, tiersUserRole } from './userAndBalancer.ts'
import { createWebServerRole } from './webServer.ts'

/** Display names of the fields in the states of the cloud's nodes. */
const tiersFieldLabels: Readonly<Record<string, string>> = {
  turn: 'request number',
  open: 'pending requests',
  do: 'type',
  kind: 'message type',
  op: 'request ID',
  tries: 'attempts',
  missing: 'replies still missing',
  cache: 'cached keys',
  hits: 'number of cache hits',
  misses: 'number of cache misses',
  isStalled: 'stalled',
  line: 'queue',
  web: 'web server',
  asker: 'requester',
  refused: 'number of dropped lookups',
  reads: 'number of disk reads',
  input: 'input of the background job',
}

/** The protocol definition of the cloud tiers lab. */
export const tiersProtocol: LabProtocol<TiersState, TiersMessage, TiersTimer, TiersCommand> = {
  lab: 'tiers',
  format: tiersFormat,
  suite: tiersProperties,
  listing: ({ config }) => createTiersListing(config as TiersConfig),
  behavior: createTiersBehavior,
  initialNodes: ({ config }) => createInitialTiersNodes(config as TiersConfig),
  instructions: (action) => instructions(action as TiersAction),
  label: formatTiersMessage,
  result: buildTiersResult,
  script: {
    checkPreconditions(action, world) {
      const target = action.do === 'rebuild' ? JOBS_NODE : ((action.user as Address | undefined) ?? action.node)
      const needed = action.do === 'recover' ? 'crashed' : 'up'
      return target === undefined || world.status(target) === needed
        ? []
        : [validationError('node', needed === 'up' ? 'a node that is running' : 'a node that has crashed', target)]
    },
  },
  progress: { stuck: findTiersStuckWork },
  checking: { evaluateResult: checkPageIsStale, modelCheckSpec: () => tiersModelCheckSpec },
  narration: {
    remark: (one) =>
      say` after ${Math.round(getTiersLatency(one) ?? 0)} ms${isStalePage(one) ? say`. This is ${errorSegment('a stale read')}: a newer version was confirmed before the request` : ''}`,
  },
  display: { fieldLabels: tiersFieldLabels, parameters: describeTiersParameters },
}

export function createTiersBehavior(
  scenario: Pick<Scenario, 'config' | 'without'>,
): Behavior<TiersState, TiersMessage, TiersTimer, TiersCommand> {
  const config = scenario.config as TiersConfig
  const code = codeVariantOf(scenario)
  const [web, replica] = [createWebServerRole(config, code), createCacheReplicaRole(config, code)]
  const roles = new Map<Address, TiersRole<TiersState>>([
    ...TIERS_USERS.map((name) => [name, tiersUserRole] as const),
    ...WEB_SERVER_NODES.map((name) => [name, web] as const),
    [LOAD_BALANCER_NODE, loadBalancerRole],
    [INDEX_NODE, indexServerRole],
    [DATABASE_NODE, tiersDatabaseRole],
    [JOBS_NODE, backgroundJobsRole],
  ])
  return {
    role: (address) => roles.get(address) ?? replica,
    spawn: () => undefined,
    transit: createTiersMessageDelay(config),
  }
}

function instructions(action: TiersAction): KernelInstruction<TiersCommand>[] {
  if (action.do === 'request' || action.do === 'update')
    return [commandTo(action.user, { do: action.do, key: action.key })]
  return [commandTo(action.do === 'rebuild' ? JOBS_NODE : action.node, { do: action.do })]
}

/** Returns the requests that got no reply, except those that the user repeated later. */
function findTiersStuckWork(world: World<TiersState>): StuckWork[] {
  const repairActions = [
    ...(world.networkPartition === undefined ? [] : [{ do: 'heal' }]),
    ...world.addresses
      .filter((name) => world.status(name) === 'crashed')
      .map((name) => ({ do: 'recover', node: name })),
  ]
  const latest = new Map(
    world.operations.map((operation) => [JSON.stringify([operation.node, operation.description]), operation]),
  )
  return [...latest.values()]
    .filter((item) => item.returned_us === undefined)
    .map((item) => ({
      says: say`User ${nodeSegment(item.node)} has received no reply to ${callSegment(`${getTiersRequest(item).do}(${getTiersRequest(item).key})`)}`,
      remedy: {
        label: repairActions.length > 0 ? 'Repair all failures and retry' : 'Retry the request',
        actions: [...repairActions, { ...getTiersRequest(item), user: item.node }],
      },
    }))
}
