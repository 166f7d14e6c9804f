import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import { isNodeCrashed } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { createRecord } from '../../engine/text/collections.ts'
import { withInfinityAsText } from '../../engine/text/withInfinityAsText.ts'
import { customScenarioFormat } from './format.ts'
import { createCustomCodeListing } from './listing.ts'
import { formatCustomMessageLabel } from './messages.ts'
import { customModelCheckSettings } from './modelCheckSpec.ts'
import { createProtocolComputeLimiter, customProtocolRunLimits } from './progress.ts'
import { customPropertySuite } from './properties.ts'
import { createCustomRole } from './role.ts'
import { loadProtocolModule, loadProtocolSandbox } from './runtime/protocolSandbox.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type {
  CustomCommand,
  CustomConfig,
  CustomMessage,
  CustomNodeState,
  CustomScenario,
  CustomTimer,
} from './state.ts'

type CustomProtocol = LabProtocol<CustomNodeState, CustomMessage, CustomTimer, CustomCommand, CustomScenario>

const moduleOf = (config: CustomConfig): ProtocolModule => loadProtocolModule(config.source)

function nodesToStart(config: CustomConfig): readonly string[] {
  const { nodes, handlers } = moduleOf(config)
  return handlers.onStart === undefined ? [] : nodes
}

/** Runs the protocol that the user wrote in `config.source`. An error in that code throws a `UserCodeError`. */
const customProtocol: CustomProtocol = {
  lab: 'custom',
  format: customScenarioFormat,
  suite: (config) => customPropertySuite(moduleOf(config)),
  behavior({ config }) {
    const module = moduleOf(config)
    const { addHandlerWork, mustCutOff } = createProtocolComputeLimiter(module)
    const role = createCustomRole(module, addHandlerWork)
    return { role: () => role, spawn: () => undefined, mustCutOff }
  },
  initialNodes({ config }) {
    const { nodes, initialStates } = moduleOf(config)
    // Copy each state, because a run modifies it and all runs of the module share `initialStates`.
    return nodes.map((node, i) => [node, { ...initialStates[i] }])
  },
  // The engine handles the common actions, such as crash, so the action is always a command.
  instructions: ({ node, name }) => [createCommandInstruction(node, { do: name, handler: 'command' })],
  listing: ({ config }) => createCustomCodeListing(config.source),
  label: formatCustomMessageLabel,
  result: (world) => ({
    nodes: createRecord(world.addresses, (node) => sortedCopyOf(world.state(node) ?? {})),
    crashed: world.addresses.filter((node) => isNodeCrashed(world, node)),
  }),
  script: {
    startupInstructions: ({ config }) =>
      nodesToStart(config).map((node) => createCommandInstruction(node, { do: 'start', handler: 'onStart' })),
    // No other event may come between the onStart handlers, because the model checker assumes that they all run first.
    uninterruptedSteps: ({ config }) => nodesToStart(config).length,
    checkPreconditions: ({ do: verb, node }, world) =>
      verb === 'command' && isNodeCrashed(world, node)
        ? [{ path: '', text: `Node ${node} cannot run a command, because it has crashed.` }]
        : [],
  },
  progress: customProtocolRunLimits,
  display: { editableCode: ({ config }) => config.source },
  checking: customModelCheckSettings,
}

/** Sorts a state's fields by name, so that the result does not depend on the order in which the handlers added them. */
function sortedCopyOf(state: CustomNodeState): CustomNodeState {
  const sorted = Object.fromEntries(Object.entries(state).sort(([a], [b]) => (a < b ? -1 : 1)))
  return withInfinityAsText(sorted) as CustomNodeState
}

/** Even the validation of a scenario evaluates the user's module, so the protocol is usable only with the sandbox. */
export async function loadCustomProtocol(): Promise<CustomProtocol> {
  await loadProtocolSandbox()
  return customProtocol
}
