import type { ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { Address, ProtocolBehavior } from '../../engine/kernel/role.ts'
import type { FieldLabels, LabProtocol } from '../../engine/run/protocol.ts'
import { pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import { createExpectedGotError } from '../../engine/scenario/createExpectedGotError.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { createCacheReplicaRole } from './cacheReplica.ts'
import type { WebTiersScenario } from './config.ts'
import { WEB_TIERS_USERS, type WebTiersAction } from './config.ts'
import type { WebTiersRole } from './facts.ts'
import { webTiersScenarioFormat } from './format.ts'
import { createWebTiersMessageDelaySampler } from './latencies.ts'
import { createWebTiersPseudocode } from './listing.ts'
import {
  formatWebTiersMessage,
  type WebTiersCommand,
  type WebTiersMessage,
  type WebTiersNodeState,
  type WebTiersTimer,
} from './messages.ts'
import { BACKGROUND_JOBS_NODE, DATABASE_NODE, INDEX_NODE, LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'
import { describeWebTiersParameters } from './parameters.ts'
import { createInitialWebTiersNodes } from './population.ts'
import { isReadOlderThanConfirmedUpdate, webTiersProperties } from './properties.ts'
import { buildWebTiersResult } from './result.ts'
import { backgroundJobsRole, indexServerRole, webTiersDatabaseRole } from './secondTier.ts'
import { loadBalancerRole, webTiersUserRole } from './userAndBalancer.ts'
import { createWebServerRole } from './webServer.ts'

/**
 * The model checker's settings. The hedge timer may fire before or after any reply. Statistics such as cache hits are
 * ignored when states are compared, because they never affect a reply.
 */
const tiersModelCheckSpec: ModelCheckSpec<WebTiersNodeState, WebTiersMessage, WebTiersTimer, WebTiersAction> = {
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
const tiersFieldLabels: FieldLabels = {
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
export const webTiersProtocol: LabProtocol<
  WebTiersNodeState,
  WebTiersMessage,
  WebTiersTimer,
  WebTiersCommand,
  WebTiersScenario
> = {
  lab: 'tiers',
  format: webTiersScenarioFormat,
  suite: webTiersProperties,
  listing: ({ config }) => createWebTiersPseudocode(config),
  behavior: createWebTiersBehavior,
  initialNodes: ({ config }) => createInitialWebTiersNodes(config),
  instructions,
  label: formatWebTiersMessage,
  result: buildWebTiersResult,
  script: {
    checkPreconditions(action, world) {
      const target = action.do === 'rebuild' ? BACKGROUND_JOBS_NODE : 'user' in action ? action.user : action.node
      const needed = action.do === 'recover' ? 'crashed' : 'up'
      return target === undefined || world.status(target) === needed
        ? []
        : [
            createExpectedGotError(
              'node',
              needed === 'up' ? 'a node that is running' : 'a node that has crashed',
              target,
            ),
          ]
    },
  },
  checking: { evaluateResult: isReadOlderThanConfirmedUpdate, modelCheckSpec: () => tiersModelCheckSpec },
  display: { fieldLabels: tiersFieldLabels, parameters: describeWebTiersParameters },
}

export function createWebTiersBehavior(
  scenario: Pick<WebTiersScenario, 'config' | 'without'>,
): ProtocolBehavior<WebTiersNodeState, WebTiersMessage, WebTiersTimer, WebTiersCommand> {
  const config = scenario.config
  const code = pseudocodeMutationsOf(scenario)
  const [web, replica] = [createWebServerRole(config, code), createCacheReplicaRole(config, code)]
  const roles = new Map<Address, WebTiersRole<WebTiersNodeState>>([
    ...WEB_TIERS_USERS.map((name) => [name, webTiersUserRole] as const),
    ...WEB_SERVER_NODES.map((name) => [name, web] as const),
    [LOAD_BALANCER_NODE, loadBalancerRole],
    [INDEX_NODE, indexServerRole],
    [DATABASE_NODE, webTiersDatabaseRole],
    [BACKGROUND_JOBS_NODE, backgroundJobsRole],
  ])
  return {
    role: (address) => roles.get(address) ?? replica,
    spawn: () => undefined,
    transit: createWebTiersMessageDelaySampler(config),
  }
}

function instructions(action: OwnAction<WebTiersAction>): KernelInstruction<WebTiersCommand>[] {
  if (action.do === 'request' || action.do === 'update')
    return [createCommandInstruction(action.user, { do: action.do, key: action.key })]
  return [createCommandInstruction(action.do === 'rebuild' ? BACKGROUND_JOBS_NODE : action.node, { do: action.do })]
}
