import type { ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import {
  type Address,
  type Behavior,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol, StuckWork } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { validationError } from '../../engine/scenario/validationError.ts'
import { createCacheReplicaRole } from './cacheReplica.ts'
import { TIERS_USERS, type TiersAction, type TiersConfig } from './config.ts'
import { tiersScenarioFormat } from './format.ts'
import { createTiersMessageDelaySampler } from './latencies.ts'
import { createTiersPseudocode } from './listing.ts'
import {
  formatTiersMessage,
  type TiersCommand,
  type TiersMessage,
  type TiersNodeState,
  type TiersRole,
  type TiersTimer,
} from './messages.ts'
import { BACKGROUND_JOBS_NODE, DATABASE_NODE, INDEX_NODE, LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'
import { describeTiersParameters } from './parameters.ts'
import { createInitialTiersNodes } from './population.ts'
import { didPageMissConfirmedUpdate, getTiersRequest, tiersProperties, wasPageJudgedStale } from './properties.ts'
import { buildTiersResult, getRequestLatency_ms } from './result.ts'
import { backgroundJobsRole, indexServerRole, tiersDatabaseRole } from './secondTier.ts'
import { loadBalancerRole, tiersUserRole } from './userAndBalancer.ts'
import { createWebServerRole } from './webServer.ts'

/**
 * For the model checker, the hedge timer races with the replies. Statistics counters are ignored, because they do not
 * affect a page.
 */
const tiersModelCheckSpec: ModelCheckSpec<TiersNodeState, TiersMessage, TiersTimer> = {
  classifyTimer: (timer) => (timer.do === 'timeout' ? 'timeout' : 'work'),
  canonicalState(state) {
    if (state.role === 'copy') return { ...state, hits: 0, misses: 0 }
    if (state.role === 'web')
      return {
        ...state,
        open: state.open.map((item) => ({ ...item, missing: item.missing.toSorted((a, b) => (a < b ? -1 : 1)) })),
      }
    return state.role === 'database' ? { ...state, reads: 0 } : state
  },
}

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
export const tiersProtocol: LabProtocol<TiersNodeState, TiersMessage, TiersTimer, TiersCommand> = {
  lab: 'tiers',
  format: tiersScenarioFormat,
  suite: tiersProperties,
  listing: ({ config }) => createTiersPseudocode(config as TiersConfig),
  behavior: createTiersBehavior,
  initialNodes: ({ config }) => createInitialTiersNodes(config as TiersConfig),
  instructions: (action) => instructions(action as TiersAction),
  label: formatTiersMessage,
  result: buildTiersResult,
  script: {
    checkPreconditions(action, world) {
      const target =
        action.do === 'rebuild' ? BACKGROUND_JOBS_NODE : ((action.user as Address | undefined) ?? action.node)
      const needed = action.do === 'recover' ? 'crashed' : 'up'
      return target === undefined || world.status(target) === needed
        ? []
        : [validationError('node', needed === 'up' ? 'a node that is running' : 'a node that has crashed', target)]
    },
  },
  progress: { stuck: findTiersStuckWork },
  checking: { evaluateResult: didPageMissConfirmedUpdate, modelCheckSpec: () => tiersModelCheckSpec },
  narration: {
    remark: (one) =>
      say` after ${Math.round(getRequestLatency_ms(one) ?? 0)} ms${wasPageJudgedStale(one) ? say`. This is ${errorInSentence('a stale read')}: a newer version was confirmed before the request` : ''}`,
  },
  display: { fieldLabels: tiersFieldLabels, parameters: describeTiersParameters },
}

export function createTiersBehavior(
  scenario: Pick<Scenario, 'config' | 'without'>,
): Behavior<TiersNodeState, TiersMessage, TiersTimer, TiersCommand> {
  const config = scenario.config as TiersConfig
  const code = codeVariantOf(scenario)
  const [web, replica] = [createWebServerRole(config, code), createCacheReplicaRole(config, code)]
  const roles = new Map<Address, TiersRole<TiersNodeState>>([
    ...TIERS_USERS.map((name) => [name, tiersUserRole] as const),
    ...WEB_SERVER_NODES.map((name) => [name, web] as const),
    [LOAD_BALANCER_NODE, loadBalancerRole],
    [INDEX_NODE, indexServerRole],
    [DATABASE_NODE, tiersDatabaseRole],
    [BACKGROUND_JOBS_NODE, backgroundJobsRole],
  ])
  return {
    role: (address) => roles.get(address) ?? replica,
    spawn: () => undefined,
    transit: createTiersMessageDelaySampler(config),
  }
}

function instructions(action: TiersAction): KernelInstruction<TiersCommand>[] {
  if (action.do === 'request' || action.do === 'update')
    return [createCommandInstruction(action.user, { do: action.do, key: action.key })]
  return [createCommandInstruction(action.do === 'rebuild' ? BACKGROUND_JOBS_NODE : action.node, { do: action.do })]
}

/** Returns the requests that got no reply, except those that the user repeated later. */
function findTiersStuckWork(world: World<TiersNodeState>): StuckWork[] {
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
      says: say`User ${nodeInSentence(item.node)} has received no reply to ${messageInSentence(`${getTiersRequest(item).do}(${getTiersRequest(item).key})`)}`,
      remedy: {
        label: repairActions.length > 0 ? 'Repair all failures and retry' : 'Retry the request',
        actions: [...repairActions, { ...getTiersRequest(item), user: item.node }],
      },
    }))
}
