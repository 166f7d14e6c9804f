import type { ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { Address, Behavior } from '../../engine/kernel/role.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { validationError } from '../../engine/scenario/validationError.ts'
import { createCacheReplicaRole } from './cacheReplica.ts'
import { TIERS_USERS, type TiersAction, type TiersConfig } from './config.ts'
import type { TiersRole } from './facts.ts'
import { tiersScenarioFormat } from './format.ts'
import { createTiersMessageDelaySampler } from './latencies.ts'
import { createTiersPseudocode } from './listing.ts'
import {
  formatTiersMessage,
  type TiersCommand,
  type TiersMessage,
  type TiersNodeState,
  type TiersTimer,
} from './messages.ts'
import { BACKGROUND_JOBS_NODE, DATABASE_NODE, INDEX_NODE, LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'
import { describeTiersParameters } from './parameters.ts'
import { createInitialTiersNodes } from './population.ts'
import { didPageMissConfirmedUpdate, tiersProperties } from './properties.ts'
import { buildTiersResult } from './result.ts'
import { backgroundJobsRole, indexServerRole, tiersDatabaseRole } from './secondTier.ts'
import { loadBalancerRole, tiersUserRole } from './userAndBalancer.ts'
import { createWebServerRole } from './webServer.ts'

/**
 * The model checker's settings. The hedge timer may fire before or after any reply. Statistics such as cache hits are
 * ignored when states are compared, because they never affect a reply.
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
  checking: { evaluateResult: didPageMissConfirmedUpdate, modelCheckSpec: () => tiersModelCheckSpec },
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
